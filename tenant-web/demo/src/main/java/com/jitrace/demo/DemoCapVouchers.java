package com.jitrace.demo;

import com.jitrace.app.consumer.campaign.CampaignForm;
import com.jitrace.app.consumer.campaign.CampaignService;
import com.jitrace.app.consumer.campaign.VoucherImporter;
import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.table.NamedColumnChoices;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lets the caps of a product mean "opened" and give a voucher, for the signed-in administrator. */
@ApplicationScoped
class DemoCapVouchers {

    private static final int VOUCHERS = 50;

    private final OpenedItemSettingService openedItemSettingService;
    private final CampaignService campaignService;
    private final DirectImportService directImportService;

    @Inject
    DemoCapVouchers(
            OpenedItemSettingService openedItemSettingService,
            CampaignService campaignService,
            DirectImportService directImportService) {
        this.openedItemSettingService = openedItemSettingService;
        this.campaignService = campaignService;
        this.directImportService = directImportService;
    }

    /** @param batch makes the vouchers differ from those of a start that was interrupted */
    void offer(ProductId product, BatchRef batch) {
        openedItemSettingService.setWatched(product, true);
        String until =
                campaignService.today().plusDays(DemoDataSeeder.VALID.toDays()).toString();
        String campaign = DemoOwnRules.stored(campaignService.start(
                        new CampaignForm("开盖有礼", "下次购买立减 20 元，每瓶限领一张。", "", product, "", "", until)))
                .ids()
                .getFirst();
        byte[] file = IntStream.rangeClosed(1, VOUCHERS)
                .mapToObj(number -> "DEMO-" + batch + "-" + number)
                .collect(Collectors.joining("\n", "voucher\n", "\n"))
                .getBytes(StandardCharsets.UTF_8);
        DirectImportService.FileRequest request = new DirectImportService.FileRequest(
                VoucherImporter.KIND, ImportOptions.of(VoucherImporter.CAMPAIGN, campaign), NamedColumnChoices.NONE);
        DemoOwnRules.stored(directImportService.take(request, file, VOUCHERS).outcome());
    }
}
