package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.BrandPackSettings;
import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.LabelledValue;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackFieldLabelStore;
import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.console.form.PackFieldInputs;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProductAttribute;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Switches the brand's industry packs on and off, and stores their settings. */
@Named
@RequestScoped
public class IndustryPacksPage {
    /** @param adds what the pack adds, by kind */
    public record PackRow(String id, String name, boolean enabled, boolean installed, List<LabelledValue> adds) {}

    private final PackSettingsService packSettingsService;
    private final PackFieldLabelStore packFieldLabelStore;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    IndustryPacksPage(
            PackSettingsService packSettingsService,
            PackFieldLabelStore packFieldLabelStore,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.packSettingsService = packSettingsService;
        this.packFieldLabelStore = packFieldLabelStore;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** Those that are on come first. */
    public List<PackRow> rows() {
        BrandPacks own = packSettingsService.own();
        return Stream.concat(
                        own.missing().stream()
                                .map(choice -> new PackRow(
                                        choice.pack(), name(choice.pack()), choice.enabled(), false, List.of())),
                        own.installed().stream()
                                .map(pack -> new PackRow(
                                        pack.id(),
                                        name(pack.id()),
                                        packSettingsService.choice(pack.id()).enabled(),
                                        true,
                                        adds(pack))))
                .sorted(Comparator.comparing(row -> !row.enabled()))
                .toList();
    }

    public String name(String pack) {
        return packFieldLabelStore.ofPack(pack).in(consolePageContext.text().language());
    }

    private List<LabelledValue> adds(PackDescription pack) {
        return Stream.of(
                        listed(
                                pack,
                                "packs.product-fields",
                                pack.productAttributes().stream().map(ProductAttribute::labelKey)),
                        listed(
                                pack,
                                "packs.lot-fields",
                                pack.lotAttributes().stream().map(ProductAttribute::labelKey)),
                        listed(pack, "nav.steps", pack.businessSteps().stream().map(BusinessStep::labelKey)),
                        listed(pack, "packs.reports", pack.reports().stream().map(report -> report.titleKey())))
                .filter(line -> !line.value().isEmpty())
                .toList();
    }

    private LabelledValue listed(PackDescription pack, String kind, Stream<String> keys) {
        return new LabelledValue(
                consolePageContext.say(kind),
                keys.map(key -> pack.text(key).in(consolePageContext.text().language()))
                        .collect(Collectors.joining(" · ")));
    }

    /** Of the pack that the address names. */
    public BrandPackSettings choice() {
        return packSettingsService.choice(pageAddress.text("id"));
    }

    public List<PackField> settings() {
        return packSettingsService.own().installed().stream()
                .filter(pack -> pack.id().equals(pageAddress.text("id")))
                .flatMap(pack -> pack.settingFields().fields().stream())
                .toList();
    }

    /** A pack that lacks a required setting opens its form. */
    public @Nullable String switchOn(String pack) {
        return packSettingsService.choose(packSettingsService.choice(pack).switched(true)) instanceof SaveResult.Stored
                ? consolePageContext.go("packs", "packs.switched-on")
                : consolePageContext.go("packs?open=settings&id=" + pageAddress.encoded(pack), "packs.needs-settings");
    }

    public @Nullable String switchOff(String pack) {
        return saveResultMessages.tell(
                "packs",
                "packs.switched-off",
                packSettingsService.choose(packSettingsService.choice(pack).switched(false)));
    }

    public boolean retainsGoods(String pack) {
        return packSettingsService.retainsGoods(pack);
    }

    public @Nullable String releaseGoods(String pack) {
        return packSettingsService.askToReleaseGoods(pack).isPresent()
                ? consolePageContext.go("packs", "packs.release-asked")
                : consolePageContext.refuse(consolePageContext.say("packs.release-needs-off"));
    }

    public @Nullable String save() {
        return saveResultMessages.tell(
                "packs",
                "packs.saved",
                packSettingsService.choose(new BrandPackSettings(
                        pageAddress.text("id"),
                        true,
                        PackFieldInputs.sent("setting"),
                        !pageAddress.text("stop").isEmpty())));
    }
}
