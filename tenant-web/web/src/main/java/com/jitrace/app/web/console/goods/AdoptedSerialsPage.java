package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.adoption.SerialAdoptionPermitService;
import com.jitrace.app.goods.adoption.SerialAdoptionQueries;
import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lists a brand's adopted serials, and the products that take them by EPCIS. */
@Named
@RequestScoped
public class AdoptedSerialsPage {

    private @Nullable List<SerialAdoptionPermitService.PermittedProduct> permits;
    private @Nullable Boolean batchAdopted;
    private String gtin = "";
    private String partnerSerials = "0";
    private boolean alone;
    private boolean random;
    private final SerialAdoptionQueries serialAdoptionQueries;
    private final SerialAdoptionPermitService serialAdoptionPermitService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    AdoptedSerialsPage(
            SerialAdoptionQueries serialAdoptionQueries,
            SerialAdoptionPermitService serialAdoptionPermitService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.serialAdoptionQueries = serialAdoptionQueries;
        this.serialAdoptionPermitService = serialAdoptionPermitService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public boolean isAdmin() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    public DatabasePagedListSource<SerialAdoptionQueries.ListedAdoption> adoptions() {
        return serialAdoptionQueries::page;
    }

    /** Whether the batch in the address has adopted serials, so that its items need no labels. */
    public boolean isBatchAdopted() {
        if (batchAdopted == null) {
            batchAdopted = serialAdoptionQueries.has(new BatchRef(pageAddress.text("batch")));
        }
        return batchAdopted;
    }

    public List<SerialAdoptionPermitService.PermittedProduct> permits() {
        if (permits == null) {
            permits = serialAdoptionPermitService.all();
        }
        return permits;
    }

    public ImportOptions options() {
        return SerialImporter.options(gtin, new SerialListOptions(!alone, random));
    }

    public @Nullable String permit() {
        Optional<Integer> limit = NumberParser.count(partnerSerials.isBlank() ? "0" : partnerSerials);
        if (limit.isEmpty()) {
            return consolePageContext.refuseAt("limit", consolePageContext.say("serials.limit-form"));
        }
        return serialAdoptionPermitService.permit(gtin, random, limit.get())
                ? consolePageContext.go("serials", "serials.permitted")
                : consolePageContext.refuseAt("permitted", consolePageContext.say("order.unknown-product"));
    }

    public String withdraw(String product) {
        return consolePageContext.go(
                "serials",
                serialAdoptionPermitService.withdraw(product) ? "serials.withdrawn" : "order.unknown-product");
    }

    public String getGtin() {
        return gtin;
    }

    public void setGtin(@Nullable String gtin) {
        this.gtin = Objects.requireNonNullElse(gtin, "");
    }

    public String getPartnerSerials() {
        return partnerSerials;
    }

    public void setPartnerSerials(@Nullable String partnerSerials) {
        this.partnerSerials = Objects.requireNonNullElse(partnerSerials, "");
    }

    public boolean isAlone() {
        return alone;
    }

    public void setAlone(boolean alone) {
        this.alone = alone;
    }

    public boolean isRandom() {
        return random;
    }

    public void setRandom(boolean random) {
        this.random = random;
    }
}
