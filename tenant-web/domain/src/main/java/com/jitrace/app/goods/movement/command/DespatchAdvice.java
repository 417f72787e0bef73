package com.jitrace.app.goods.movement.command;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the papers say of a shipment, as typed. Shipments to one receiver with the same despatch number, or without one the same order number, are one
 * despatch.
 *
 * @param order the number of the order, or ""
 * @param despatch the number of the despatch advice or delivery note, or ""
 * @param lines of the whole despatch; they replace earlier ones. Without any, the shipped goods are what is announced
 * @param furtherOrders those that the same goods serve beside the first
 */
public record DespatchAdvice(String order, String despatch, List<AdviceLine> lines, List<String> furtherOrders) {
    public static final DespatchAdvice NONE = of("", "");
    public static final int NUMBER_CHARACTERS_MAX = 200;
    public static final int LINES_MAX = 1_000;

    /** @param lot its label, or "" for any */
    public record AdviceLine(String gtin, String lot, int quantity) {}

    public DespatchAdvice {
        order = tidy(order);
        despatch = tidy(despatch);
        lines = List.copyOf(lines);
    }

    public DespatchAdvice(String order, String despatch, List<AdviceLine> lines) {
        this(order, despatch, lines, List.of());
    }

    public static DespatchAdvice ofOrders(List<String> orders, String despatch) {
        return new DespatchAdvice(
                orders.isEmpty() ? "" : orders.getFirst(),
                despatch,
                List.of(),
                orders.stream().skip(1).map(DespatchAdvice::tidy).toList());
    }

    public List<String> orders() {
        return Stream.concat(order.lines(), furtherOrders.stream()).toList();
    }

    public static DespatchAdvice of(String order, String despatch) {
        return new DespatchAdvice(order, despatch, List.of());
    }

    public boolean hasNumber() {
        return !order.isEmpty() || !despatch.isEmpty();
    }

    private static String tidy(String number) {
        return number.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
    }
}
