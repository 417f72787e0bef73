package com.jitrace.app.start.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.StoringChecks;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.goods.arrival.ConfirmingDeliveries;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.code.ExportingCodes;
import com.jitrace.app.goods.code.FetchingCodeExports;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.governance.tier.AdmittingPartners;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.ApiKeys;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.site.ManagingSites;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.supply.assembly.DesigningProducts;
import com.jitrace.app.supply.part.Allotting;
import com.jitrace.app.supply.part.Specifying;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoDistilleryIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    private static <T> T the(Class<T> type) {
        return APPLICATION.the(type);
    }

    private static DemoDistillery distillery() {
        DemoMakers makers = new DemoMakers(
                the(DescribingProducts.class),
                the(Catalogue.class),
                the(Specifying.class),
                the(DesigningProducts.class),
                the(Allotting.class));
        DemoSilentPartner silent = new DemoSilentPartner(
                the(AdmittingPartners.class),
                the(RecordingMovements.class),
                the(ConfirmingDeliveries.class),
                the(Partners.class));
        return new DemoDistillery(
                new DemoAccounts(the(Accounts.class), the(ApiKeys.class), the(CurrentUser.class), new SecureRandom()),
                new DemoDistilleryGoods(
                        makers,
                        the(OrderingCodes.class),
                        the(RecordingMovements.class),
                        silent,
                        the(ManagingSites.class)),
                new DemoExport(
                        the(ExportingCodes.class),
                        the(TwoPersons.class),
                        the(Jobs.class),
                        the(FetchingCodeExports.class)),
                new DemoCityChecks(the(Verifying.class), the(StoringChecks.class), APPLICATION.clock()));
    }

    @Test
    void theShantouDealerHasTheOnlyAlertAndTheTourLeadsToItsBottle(@TempDir Path folder) {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Baijiu");
        Path file = folder.resolve("demo.json");
        brand.as(Role.BRAND_ADMIN, () -> {
            distillery()
                    .make(
                            new DemoFile(file, "test"),
                            the(Organisations.class).named(brand.name()).orElseThrow(),
                            new Settling());
            return true;
        });
        APPLICATION.settleAndPublish();

        ApiClient admin =
                ApiClient.of(the(Accounts.class).byLogin("baijiu-admin@demo").orElseThrow());
        assertThat(admin.list("alerts?lang=zh-CN"))
                .map(alert -> alert.getString("strength") + " " + alert.getString("what"))
                .containsExactly("STRONG 汕头示例商贸的40件商品在广东省深圳市被扫码。");
        assertThat(new DemoFile(file, "test").items).as("the wine brand's list").isEmpty();
        assertThat(new DemoTour(new DemoPlace(file, true, true, false)).stories())
                .map(story -> story.id() + " " + story.page().replaceFirst(".*[?]", "") + " "
                        + story.door().orElseThrow().user())
                .containsExactly("cities near=CN-4403 baijiu-admin@demo", "gifts near=CN-BJ baijiu-admin@demo");
    }
}
