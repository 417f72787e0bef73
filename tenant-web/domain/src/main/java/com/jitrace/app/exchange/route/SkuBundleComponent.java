package com.jitrace.app.exchange.route;

import com.jitrace.app.goods.catalogue.Gtin;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One product in what a shop sells under an SKU. */
public record SkuBundleComponent(Gtin gtin, int items) {
    private static final Pattern COUNTED = Pattern.compile("([1-9][0-9]{0,2})\\s*[xX×*](.+)");

    /** Reads a GTIN, a multi-pack like {@code 6 x GTIN}, or a set like {@code 2 x GTIN + GTIN}. Empty for any other text. */
    public static List<SkuBundleComponent> read(String typed) {
        String[] parts = typed.split("\\+", -1);
        List<SkuBundleComponent> contents =
                Stream.of(parts).flatMap(part -> readOne(part.strip()).stream()).toList();
        return contents.size() == parts.length ? contents : List.of();
    }

    private static Optional<SkuBundleComponent> readOne(String part) {
        Matcher counted = COUNTED.matcher(part);
        return counted.matches()
                ? Gtin.read(counted.group(2).strip())
                        .map(gtin -> new SkuBundleComponent(gtin, Integer.parseInt(counted.group(1))))
                : Gtin.read(part).map(gtin -> new SkuBundleComponent(gtin, 1));
    }
}
