package com.jitrace.app.web.console.goods;

import com.jitrace.app.extension.FieldSet;
import com.jitrace.app.goods.lot.DatingLots;
import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.console.form.ListMessages;
import com.jitrace.app.web.console.form.PackInputs;
import com.jitrace.app.web.console.insight.Phrases;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.list.RowSource;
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
    private final DatingLots dating;
    private final ListMessages messages;
    private final Phrases phrases;
    private final Here here;
    private final Clock clock;
    private String product = "";
    private String lot = "";
    private String made = "";
    private String expires = "";
    private String bestbefore = "";
    private Map<String, String> attributes = Map.of();

    @Inject
    LotsPage(DatingLots dating, ListMessages messages, Phrases phrases, Here here, Clock clock) {
        this.dating = dating;
        this.messages = messages;
        this.phrases = phrases;
        this.here = here;
        this.clock = clock;
    }

    @PostConstruct
    void begin() {
        for (DatingLots.LotRow row : here.text("id").isEmpty()
                ? List.<DatingLots.LotRow>of()
                : dating.page(new ListQuery(here.text("id"), "", false, 1, 1)).rows()) {
            product = row.productId();
            lot = row.label();
            attributes = row.attributes();
            made = LotDays.text(row.days().made());
            expires = LotDays.text(row.days().expires());
            bestbefore = LotDays.text(row.days().bestBefore());
        }
    }

    public RowSource<DatingLots.LotRow> rows() {
        return dating::page;
    }

    public String made(DatingLots.LotRow row) {
        return row.days().made().map(phrases::date).orElse("");
    }

    public String expires(DatingLots.LotRow row) {
        return row.days().expires().map(phrases::date).orElse("");
    }

    public String bestBefore(DatingLots.LotRow row) {
        return row.days().bestBefore().map(phrases::date).orElse("");
    }

    public boolean isExpired(DatingLots.LotRow row) {
        return row.days().isExpiredOn(phrases.localDay(clock.millis()));
    }

    public List<FieldSet> fields() {
        return dating.fields();
    }

    public Map<String, String> attributes() {
        return attributes;
    }

    /** An empty field removes a value only where the form showed it. */
    public @Nullable String save() {
        Map<String, String> values =
                new HashMap<>(Map.of(LotForm.MADE, made, LotForm.EXPIRES, expires, LotForm.BEST_BEFORE, bestbefore));
        values.putAll(PackInputs.sent("lot"));
        values.values().removeIf(value -> value.isBlank() && here.text("id").isEmpty());
        return messages.tell("lots", "lots.saved", dating.save(new LotForm(product, lot, values)));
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
