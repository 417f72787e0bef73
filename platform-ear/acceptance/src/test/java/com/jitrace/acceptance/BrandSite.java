package com.jitrace.acceptance;

import com.jitrace.launcher.RunningPlatform;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * A running product with two operators, a brand and its partner. The roles are those of the demo: operator, operator-2; the brand's brand-admin,
 * brand-admin-2, brand-user, brand-clerk and auditor; the partner's distributor, supplier and clerk.
 */
public interface BrandSite extends OperatedSite {
    RunningPlatform started();

    String user(String role);

    String password(String role);

    /** The URL of an item in this state. */
    String item(String state);

    @Override
    default String url() {
        return started().url();
    }

    @Override
    default Path home() {
        return started().home();
    }

    @Override
    default Connection connect(String database) throws SQLException {
        var server = started().database();
        return DriverManager.getConnection(
                server.url() + database,
                server.administrator().user(),
                server.administrator().password());
    }
}
