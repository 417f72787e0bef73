package com.jitrace.acceptance;

import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.launcher.RunningPlatform;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a test class the shared product and browser, and a client address of its own. Its brand is the demo's, so it is only for tests of the demo
 * itself; all others use {@link FreshBrand}.
 */
public class SharedSite implements BrandSite, BeforeAllCallback, AfterAllCallback {
    private final String address = ClientAddresses.next();
    private @Nullable SharedProduct product;
    private @Nullable SharedBrowser browser;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, SQLException {
        browser = SharedBrowser.of(context);
        product = SharedProduct.forClass(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        sharedBrowser().closeWindows();
    }

    private SharedProduct product() {
        return Objects.requireNonNull(product, "register the site with @RegisterExtension in a static field");
    }

    private SharedBrowser sharedBrowser() {
        return Objects.requireNonNull(browser, "register the site with @RegisterExtension in a static field");
    }

    public Browser browser() {
        return sharedBrowser().browser();
    }

    /** For a further browser with switches of its own. */
    public Playwright playwright() {
        return sharedBrowser().playwright();
    }

    /** The server to which the product sends its mail. */
    public SmtpServer mail() {
        return product().mail();
    }

    /** The URLs of the demo's parts in this state. */
    public List<String> parts(String state) {
        return Client.demo(url()).getJsonArray("parts").getValuesAs(JsonObject.class).stream()
                .filter(part -> part.getString("state").equals(state))
                .map(part -> url() + part.getString("url").replaceFirst("https?://[^/]+", ""))
                .toList();
    }

    /** The demo makes its Chinese brand last. */
    public boolean hasDistillery() {
        return !Client.demo(url()).getJsonArray("cities").isEmpty();
    }

    public String clientAddress() {
        return address;
    }

    @Override
    public Map<String, String> headers() {
        return ClientAddresses.header(address);
    }

    @Override
    public RunningPlatform started() {
        return product().demo().started();
    }

    @Override
    public String user(String role) {
        return product().demo().user(role);
    }

    @Override
    public String password(String role) {
        return product().demo().password(role);
    }

    @Override
    public String apiKey(String role) {
        return product().demo().apiKey(role);
    }

    @Override
    public String item(String state) {
        return product().demo().item(state);
    }
}
