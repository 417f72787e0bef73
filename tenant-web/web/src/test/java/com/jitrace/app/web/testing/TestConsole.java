package com.jitrace.app.web.testing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import java.net.URI;
import java.util.function.Supplier;

/** Calls the console's beans as a page does. */
public final class TestConsole {
    private TestConsole() {}

    /** As the brand's administrator, in English. */
    public static <T> T at(TestBrand brand, String address, Supplier<T> work) {
        TestApplication application = TestApplication.running();
        // the pages read the settings of the web, which get their port when the site starts
        ApiClient.VISITOR.get("/started.txt");
        return brand.organisation.as(Role.BRAND_ADMIN, () -> {
            application.the(PageAddress.class).assume(URI.create("/console/" + address));
            application.the(ConsolePageContext.class).assume(Language.ENGLISH);
            return work.get();
        });
    }
}
