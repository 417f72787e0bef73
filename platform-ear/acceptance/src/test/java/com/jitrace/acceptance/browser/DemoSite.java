package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.SharedDemo;
import com.jitrace.launcher.Platform;
import com.jitrace.launcher.process.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The running product with its demo data: started for the test, or an instance that already runs ({@code -Djitrace.test.url}), which helps while
 * writing tests.
 */
final class DemoSite implements Site, AutoCloseable {
    private static final Duration SEEDED_WITHIN = Duration.ofSeconds(180);
    private static final String RUNNING_AT = System.getProperty("jitrace.test.url", "");
    private final HttpClient http = HttpClient.newHttpClient();
    private final @Nullable Platform platform;
    private final boolean own;
    private final String url;
    private final JsonObject demo;

    private DemoSite(@Nullable Platform platform, boolean own, String url) {
        this.platform = platform;
        this.own = own;
        this.url = url;
        assertThat(Deadline.await(SEEDED_WITHIN, () -> readDemo().isPresent()))
                .as("demo data is there")
                .isTrue();
        this.demo = readDemo().orElseThrow();
    }

    /** The product of this process, which other test classes may have used before and may use afterwards. */
    static DemoSite shared() throws IOException {
        return shared(Map.of());
    }

    /** Suppliers, a gate and assemblies come after the rest of the demo. */
    static DemoSite sharedWithParts() throws IOException {
        DemoSite site = shared(Map.of("JITRACE_DEMO_PARTS", "true"));
        site.awaitParts();
        return site;
    }

    private static DemoSite shared(Map<String, String> more) throws IOException {
        if (!RUNNING_AT.isBlank()) {
            return new DemoSite(null, false, RUNNING_AT);
        }
        Platform platform = SharedDemo.platform(more);
        return new DemoSite(platform, false, platform.url());
    }

    static DemoSite open(String name) throws IOException {
        return open(name, Map.of());
    }

    /** @param more further settings, by the names of their environment variables */
    static DemoSite open(String name, Map<String, String> more) throws IOException {
        if (!RUNNING_AT.isBlank()) {
            return new DemoSite(null, false, RUNNING_AT);
        }
        Path home = Running.newHome(name);
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        Files.copy(winePack(), plugins.resolve("wine-pack.jar"));
        Map<String, String> settings = new HashMap<>(more);
        settings.put("JITRACE_DEMO", "true");
        Platform platform = Running.start(home, settings);
        return new DemoSite(platform, true, platform.url());
    }

    private static Path winePack() {
        String inside =
                String.valueOf(DemoSite.class.getClassLoader().getResource("com/jitrace/pack/wine/WinePack.class"));
        return Path.of(URI.create(inside.substring("jar:".length(), inside.indexOf("!/"))));
    }

    private Optional<JsonObject> readDemo() {
        try {
            HttpResponse<String> answer = send(HttpRequest.newBuilder(URI.create(url + "/demo")));
            JsonObject read = answer.statusCode() == 200
                    ? JsonParser.parseString(answer.body()).getAsJsonObject()
                    : new JsonObject();
            boolean done =
                    read.has("apiKeys") && !read.getAsJsonArray("apiKeys").isEmpty();
            return done ? Optional.of(read) : Optional.empty();
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    private void awaitParts() {
        assertThat(Deadline.await(
                        SEEDED_WITHIN,
                        () -> readDemo()
                                .filter(read -> !read.getAsJsonArray("parts").isEmpty())
                                .isPresent()))
                .as("the demo's parts are there")
                .isTrue();
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            return http.send(request.timeout(Duration.ofSeconds(60)).build(), BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** The product that this test started. Its folder and database can be used only in this case. */
    Platform started() {
        if (platform == null) {
            throw new AssertionError("this test needs a product of its own: leave jitrace.test.url away");
        }
        return platform;
    }

    /** The database of the brand that has this product, for tests that need more rows than the chain takes in their time. */
    Connection databaseWithProduct(String id) throws SQLException {
        var server = started().database();
        Connection connection = DriverManager.getConnection(
                server.url(),
                server.administrator().user(),
                server.administrator().password());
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
    public String url() {
        return url;
    }

    String user(String role) {
        return field("signIns", role, "user");
    }

    String password(String role) {
        return field("signIns", role, "password");
    }

    String apiKey(String role) {
        return field("apiKeys", role, "key");
    }

    /** The URL of a demo item in this state. */
    String item(String state) {
        for (var item : demo.getAsJsonArray("items")) {
            if (item.getAsJsonObject().get("state").getAsString().equals(state)) {
                String link = item.getAsJsonObject().get("url").getAsString();
                return url + link.replaceFirst("https?://[^/]+", "");
            }
        }
        throw new AssertionError("no demo item is " + state);
    }

    private String field(String list, String role, String name) {
        for (var entry : demo.getAsJsonArray(list)) {
            if (entry.getAsJsonObject().get("role").getAsString().equals(role)) {
                return entry.getAsJsonObject().get(name).getAsString();
            }
        }
        throw new AssertionError("the demo has no " + role + " in " + list);
    }

    @Override
    public void close() {
        if (own && platform != null) {
            platform.close();
        }
    }
}
