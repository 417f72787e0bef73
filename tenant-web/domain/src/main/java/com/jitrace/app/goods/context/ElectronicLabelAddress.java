package com.jitrace.app.goods.context;

import com.jitrace.spi.ItemContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which of a product's electronic labels is meant.
 *
 * @param value the vintage, the lot or the product's version; "" for the whole product
 */
public record ElectronicLabelAddress(String gtin, Selector by, String value) {
    /** Its name in lower case is the parameter of the address. */
    public enum Selector {
        VINTAGE,
        LOT,
        VERSION,
        PRODUCT;

        String parameter() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param parameter looks up a query parameter; null when there is none */
    public static ElectronicLabelAddress read(String gtin, UnaryOperator<@Nullable String> parameter) {
        return Stream.of(Selector.VINTAGE, Selector.LOT, Selector.VERSION)
                .flatMap(by -> Stream.ofNullable(parameter.apply(by.parameter()))
                        .map(value -> new ElectronicLabelAddress(gtin, by, value.strip())))
                .findFirst()
                .orElse(new ElectronicLabelAddress(gtin, Selector.PRODUCT, ""));
    }

    /** @param vintage or "" */
    public static ElectronicLabelAddress of(ItemContext item, String vintage) {
        String gtin = item.product().gtin();
        return vintage.isEmpty()
                ? item.lot()
                        .map(lot -> new ElectronicLabelAddress(gtin, Selector.LOT, lot.label()))
                        .orElse(new ElectronicLabelAddress(gtin, Selector.PRODUCT, ""))
                : new ElectronicLabelAddress(gtin, Selector.VINTAGE, vintage);
    }

    /** As it is printed, after the host. */
    public String path() {
        return "/label/" + gtin
                + (by == Selector.PRODUCT
                        ? ""
                        : "?" + by.parameter() + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
    }

    public String pathIn(String language) {
        return path() + (by == Selector.PRODUCT ? "?" : "&") + "lang=" + language;
    }
}
