package com.jitrace.app.web.console.goods;

import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.console.form.PackFieldInputs;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the brand's lots, and stores their days. */
@Named
@RequestScoped
public class LotsPage {
    private final LotService lotService;
    private final SaveResultMessages saveResultMessages;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final Clock clock;
    private String product = "";
    private String lot = "";
    private String made = "";
    private String expires = "";
    private String bestbefore = "";
    private Map<String, String> attributes = Map.of();

    @Inject
    LotsPage(
            LotService lotService,
            SaveResultMessages saveResultMessages,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            Clock clock) {
        this.lotService = lotService;
        this.saveResultMessages = saveResultMessages;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.pageAddress = pageAddress;
        this.clock = clock;
    }

    @PostConstruct
    void begin() {
        for (LotService.LotRow row : pageAddress.text("id").isEmpty()
                ? List.<LotService.LotRow>of()
                : lotService
                        .page(new ListQuery(pageAddress.text("id"), "", false, 1, 1))
                        .rows()) {
            product = row.productId().value();
            lot = row.label();
            attributes = row.attributes();
            made = LotDates.text(row.days().made());
            expires = LotDates.text(row.days().expires());
            bestbefore = LotDates.text(row.days().bestBefore());
        }
    }

    public DatabasePagedListSource<LotService.LotRow> rows() {
        return lotService::page;
    }

    public String made(LotService.LotRow row) {
        return row.days().made().map(partyPlaceAndTimeWording::date).orElse("");
    }

    public String expires(LotService.LotRow row) {
        return row.days().expires().map(partyPlaceAndTimeWording::date).orElse("");
    }

    public String bestBefore(LotService.LotRow row) {
        return row.days().bestBefore().map(partyPlaceAndTimeWording::date).orElse("");
    }

    public boolean isExpired(LotService.LotRow row) {
        return row.days().isExpiredOn(partyPlaceAndTimeWording.localDay(clock.millis()));
    }

    public List<PackFieldSet> fields() {
        return lotService.fields();
    }

    public Map<String, String> attributes() {
        return attributes;
    }

    /** An empty field removes a value only where the form showed it. */
    public @Nullable String save() {
        Map<String, String> values =
                new HashMap<>(Map.of(LotForm.MADE, made, LotForm.EXPIRES, expires, LotForm.BEST_BEFORE, bestbefore));
        values.putAll(PackFieldInputs.sent("lot"));
        values.values()
                .removeIf(value -> value.isBlank() && pageAddress.text("id").isEmpty());
        return saveResultMessages.tell("lots", "lots.saved", lotService.save(new LotForm(product, lot, values)));
    }

    public String getProduct() {
        return product;
    }

    public void setProduct(@Nullable String product) {
        this.product = product == null ? "" : product;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public String getMade() {
        return made;
    }

    public void setMade(@Nullable String made) {
        this.made = made == null ? "" : made;
    }

    public String getExpires() {
        return expires;
    }

    public void setExpires(@Nullable String expires) {
        this.expires = expires == null ? "" : expires;
    }

    public String getBestbefore() {
        return bestbefore;
    }

    public void setBestbefore(@Nullable String bestbefore) {
        this.bestbefore = bestbefore == null ? "" : bestbefore;
    }
}
