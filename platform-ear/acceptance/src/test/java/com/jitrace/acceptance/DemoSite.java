package com.jitrace.acceptance;

import com.jitrace.launcher.RunningPlatform;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;

/** A running product with the demo's own brand. */
public final class DemoSite implements BrandSite, AutoCloseable {
    static final String DISTRIBUTOR = "Nordlicht Handel";

    private final RunningPlatform platform;
    private final JsonObject demo;

    private DemoSite(RunningPlatform platform) {
        this.platform = platform;
        this.demo = Client.demo(platform.url());
    }

    /**
     * Starts a product for the calling class, which {@code .ci/budget} must list.
     *
     * @param more further settings, by the names of their environment variables
     */
    public static DemoSite open(String name, Map<String, String> more) throws IOException {
        return start(Running.newHome(name), more);
    }

    /** Stops this product and starts its data again with these settings, on another port. */
    DemoSite restart(Map<String, String> more) {
        close();
        return start(home(), more);
    }

    static DemoSite start(Path home, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("JITRACE_DEMO", "true");
        return new DemoSite(Running.start(home, settings));
    }

    @Override
    public RunningPlatform started() {
        return platform;
    }

    /** The database of the brand that has this product, for tests that need more rows than the chain takes in their time. */
    public Connection databaseWithProduct(String id) throws SQLException {
        Connection connection = connect("");
        try (Statement schemas = connection.createStatement();
                Statement products = connection.createStatement();
                ResultSet all = schemas.executeQuery(
                        "SELECT table_schema FROM information_schema.tables WHERE table_name = 'product'")) {
            while (all.next()) {
                if (products.executeQuery("SELECT 1 FROM " + all.getString(1) + ".product WHERE id = '" + id + "'")
                        .next()) {
                    connection.setCatalog(all.getString(1));
                    return connection;
                }
            }
        }
        connection.close();
        throw new AssertionError("no database has the product " + id);
    }

    @Override
    public String user(String role) {
        return row("signIns", "role", role).getString("user");
    }

    @Override
    public String password(String role) {
        return row("signIns", "role", role).getString("password");
    }

    @Override
    public String apiKey(String role) {
        return row("apiKeys", "role", role).getString("key");
    }

    @Override
    public String item(String state) {
        return url() + row("items", "state", state).getString("url").replaceFirst("https?://[^/]+", "");
    }

    private JsonObject row(String list, String field, String value) {
        return Client.row(demo.getJsonArray(list), field, value);
    }

    @Override
    public void close() {
        platform.close();
    }
}
