package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.goods.catalogue.Price;
import com.jitrace.app.goods.catalogue.ProductPriceService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows and sets the price of the product of {@code ?id=}. */
@Named
@RequestScoped
public class ProductPriceBean {
    private static final Map<String, String> FIELDS = Map.of("amount", "priceAmount", "currency", "priceCurrency");

    private final ProductPriceService productPriceService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable BigDecimal amount;
    private String currency = "";

    @Inject
    ProductPriceBean(
            ProductPriceService productPriceService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.productPriceService = productPriceService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        amount = productPriceService
                .find(new ProductId(pageAddress.text("id")))
                .map(Price::amount)
                .orElse(null);
        currency = productPriceService
                .findCurrency()
                .map(Currency::getCurrencyCode)
                .orElse(consolePageContext.text().language().equals(Language.CHINESE) ? "CNY" : "");
    }

    public String shown() {
        return productPriceService
                .find(new ProductId(pageAddress.text("id")))
                .map(price -> price.written(consolePageContext.locale()))
                .orElseGet(() -> consolePageContext.say("price.none"));
    }

    /** An empty amount removes the price. */
    public @Nullable String save() {
        Optional<Currency> known = Price.currency(currency);
        if (amount != null && known.isEmpty()) {
            return consolePageContext.refuseAt("priceCurrency", consolePageContext.say("price.bad-currency"));
        }
        String id = pageAddress.text("id");
        Optional<FieldFault> fault = productPriceService.set(
                new ProductId(id), Optional.ofNullable(amount).map(typed -> new Price(typed, known.orElseThrow())));
        return fault.isEmpty()
                ? consolePageContext.go("product?id=" + pageAddress.encoded(id), "price.saved")
                : consolePageContext.refuseAt(
                        FIELDS.getOrDefault(fault.get().field(), "priceAmount"),
                        fault.get().in(consolePageContext.text()));
    }

    public @Nullable BigDecimal getAmount() {
        return amount;
    }

    public void setAmount(@Nullable BigDecimal amount) {
        this.amount = amount;
    }

    public String getCurrency() {
        return currency;
    }

    public void setCurrency(@Nullable String currency) {
        this.currency = currency == null ? "" : currency;
    }
}
