package com.jitrace.app.start.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.campaign.CampaignService;
import com.jitrace.app.consumer.hiddencode.HiddenCodeService;
import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.extension.editing.RuleSetService;
import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductPriceService;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyIssuer;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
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
        DemoBottleProducts products = new DemoBottleProducts(
                the(ProductService.class),
                the(PictureService.class),
                the(MediaUploadService.class),
                the(BrandPresentationService.class),
                new DemoOwnRules(
                        the(RuleSetDraftService.class),
                        the(RuleSetPublicationService.class),
                        the(RuleSetService.class)));
        DemoSilentPartner silent = new DemoSilentPartner(
                the(PartnerAdmissionService.class),
                the(MovementService.class),
                the(DeliveryConfirmationService.class),
                the(PartnerLookup.class));
        return new DemoDistillery(
                new DemoAccounts(
                        the(AccountService.class), the(ApiKeyIssuer.class), the(CurrentUser.class), new SecureRandom()),
                new DemoDistilleryGoods(
                        products,
                        the(ProductCatalogue.class),
                        new DemoCapVouchers(
                                the(OpenedItemSettingService.class),
                                the(CampaignService.class),
                                the(DirectImportService.class)),
                        the(CodeOrderService.class),
                        the(MovementService.class),
                        silent,
                        the(SiteService.class),
                        the(ProductPriceService.class)),
                new DemoCodeExport(
                        the(CodeExportService.class),
                        the(ApprovalService.class),
                        the(JobService.class),
                        the(CodeDownloadService.class)),
                new DemoCityChecks(the(VerdictService.class), the(ConsumerCheckRecorder.class), APPLICATION.clock()),
                new DemoOpenedBottles(the(OwnableItemFinder.class), the(HiddenCodeService.class)));
    }

    @Test
    void theShantouDealerAndTheCopyHaveTheOnlyAlertsAndAChineseTourBeginsWithTheBaijiu(@TempDir Path folder) {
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
                .hasSize(2)
                .contains("STRONG 汕头示例商贸的40件商品在广东省深圳市被扫码。");
        assertThat(admin.list("numbers?by=product").getFirst().toString())
                .contains("\"opened\":14", "\"shippedValue\":247680");
        assertThat(new DemoFile(file, "test").items).as("the wine brand's list").isEmpty();
        DemoTour tour = new DemoTour(new DemoFileLocation(file, true, true, false), "http://127.0.0.1:8080");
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
