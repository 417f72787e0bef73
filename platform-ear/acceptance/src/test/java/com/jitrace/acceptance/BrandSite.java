package com.jitrace.acceptance;

import com.jitrace.launcher.Platform;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * A running product with two operators, a brand and its partner. The roles are those of the demo: operator, operator-2; the brand's brand-admin,
 * brand-admin-2, brand-user, brand-clerk and auditor; the partner's distributor, supplier and clerk.
 */
public interface BrandSite extends Site {
    Platform started();

    String user(String role);

    String password(String role);

    String apiKey(String role);

    /** The URL of an item in this state. */
    String item(String state);

    @Override
    default String url() {
        return started().url();
    }

    /** Sends the request with the site's headers, unless it has its own values for them. */
    default HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        HttpRequest own = request.build();
        headers().forEach((name, value) -> {
            if (own.headers().firstValue(name).isEmpty()) {
                request.header(name, value);
            }
        });
        return Web.send(request);
    }

    /** A connection as administrator of the database server, for what a test cannot wait for or cause from outside. */
    default Connection connect(String database) throws SQLException {
        var server = started().database();
        return DriverManager.getConnection(
                server.url() + database,
                server.administrator().user(),
                server.administrator().password());
    }
}
