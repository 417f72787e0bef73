package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.start.DemoSettings;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.testing.ApiClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoDistilleryIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    private static <T> T the(Class<T> type) {
        return APPLICATION.the(type);
    }

    @Test
    void theShantouDealerAndTheCopyHaveTheOnlyAlertsAndAChineseTourBeginsWithTheBaijiu(@TempDir Path folder) {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Baijiu");
        Path file = folder.resolve("demo.json");
        brand.as(Role.BRAND_ADMIN, () -> {
            the(DemoDistillery.class)
                    .make(
                            new DemoFile(file, "test"),
                            the(OrganisationDirectory.class).named(brand.name()).orElseThrow(),
                            new Settling());
            return true;
        });
        APPLICATION.settleAndPublish();

        ApiClient admin = ApiClient.of(
                the(AccountService.class).byLogin("baijiu-admin@demo").orElseThrow());
        assertThat(admin.list("alerts?lang=zh-CN"))
                .map(alert -> alert.getString("strength") + " " + alert.getString("what"))
                .hasSize(2)
                .contains("STRONG 汕头示例商贸的40件商品在广东省深圳市被扫码。");
        assertThat(admin.list("numbers?by=product").getFirst().toString())
                .contains("\"opened\":14", "\"shippedValue\":247680");
        assertThat(new DemoFile(file, "test").items).as("the wine brand's list").isEmpty();
        DemoTour tour = new DemoTour(new DemoSettings(true, file, true, true, false), "http://127.0.0.1:8080");
        assertThat(tour.stories(Language.CHINESE).getFirst().steps())
                .map(step ->
                        step.door().map(DemoTour.Door::user).orElse(step.page().replaceFirst(".*[?]|[0-9A-Z]{33}", "")))
                .containsExactly(
                        "baijiu-admin@demo",
                        "near=CN-4405",
                        "/h/",
                        "/m/#items",
                        "near=CN-4403",
                        "near=CN-4403",
                        "baijiu-admin@demo");
    }
}
