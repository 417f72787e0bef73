package com.jitrace.app.start.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyIssuer;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.supply.part.SpecificationService;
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
        DemoSupplyingBrands demoSupplyingBrands = new DemoSupplyingBrands(
                the(ProductService.class),
                the(ProductCatalogue.class),
                the(SpecificationService.class),
                the(BillOfMaterialService.class),
                the(CodeAllotmentService.class));
        DemoSilentPartner silent = new DemoSilentPartner(
                the(PartnerAdmissionService.class),
                the(MovementService.class),
                the(DeliveryConfirmationService.class),
                the(PartnerLookup.class));
        return new DemoDistillery(
                new DemoAccounts(
                        the(AccountService.class), the(ApiKeyIssuer.class), the(CurrentUser.class), new SecureRandom()),
                new DemoDistilleryGoods(
                        demoSupplyingBrands,
                        the(CodeOrderService.class),
                        the(MovementService.class),
                        silent,
                        the(SiteService.class)),
                new DemoCodeExport(
                        the(CodeExportService.class),
                        the(ApprovalService.class),
                        the(JobService.class),
                        the(CodeDownloadService.class)),
                new DemoCityChecks(the(VerdictService.class), the(ConsumerCheckRecorder.class), APPLICATION.clock()));
    }

    @Test
    void theShantouDealerHasTheOnlyAlertAndTheTourLeadsToItsBottle(@TempDir Path folder) {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Baijiu");
        Path file = folder.resolve("demo.json");
        brand.as(Role.BRAND_ADMIN, () -> {
            distillery()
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
                .containsExactly("STRONG 汕头示例商贸的40件商品在广东省深圳市被扫码。");
        assertThat(new DemoFile(file, "test").items).as("the wine brand's list").isEmpty();
        assertThat(new DemoTour(new DemoFileLocation(file, true, true, false), "http://127.0.0.1:8080").stories())
                .map(story -> story.id() + " " + story.page().replaceFirst(".*[?]", "") + " "
                        + story.door().orElseThrow().user())
                .containsExactly("cities near=CN-4403 baijiu-admin@demo", "gifts near=CN-BJ baijiu-admin@demo");
    }
}
