package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;

/** Items of one batch of codes: {@code {"b":"7F3KQ","r":"0-99,120"}}. */
public record BatchItems(String batch, IndexRanges ranges) {
    public BatchItems {
        ValueFormatChecks.ref(batch);
    }

    static Json write(List<BatchItems> items) {
        return new Json.Array(items.stream()
                .<Json>map(i -> CanonicalJson.EMPTY.with("b", i.batch).with("r", i.ranges.toString()))
                .toList());
    }

    static List<BatchItems> read(List<CanonicalJson> objects) {
        List<BatchItems> items = new ArrayList<>();
        for (CanonicalJson object : objects) {
            JsonFieldReader fields = new JsonFieldReader(object);
            items.add(new BatchItems(fields.text("b", ValueFormatChecks::ref), IndexRanges.parse(fields.text("r"))));
            fields.end();
        }
        return checked(items);
    }

    /** Checks that the list is sorted by batch, names each batch once, has at least one item and stays within the limits of one entry. */
    static List<BatchItems> checked(List<BatchItems> items) {
        if (items.isEmpty()) {
            throw MalformedStatementException.form("no items");
        }
        return checkedIfAny(items);
    }

    static List<BatchItems> checkedIfAny(List<BatchItems> items) {
        if (items.size() > 1) {
            ValueFormatChecks.ascending(
                    "items", items.stream().map(BatchItems::batch).toList());
        }
        int ranges = 0;
        for (BatchItems some : items) {
            ranges += some.ranges.ranges().size();
        }
        if (ranges > ChainLimits.ENTRY_RANGES_MAX) {
            throw MalformedStatementException.limit("more than " + ChainLimits.ENTRY_RANGES_MAX + " ranges");
        }
        if (count(items) > ChainLimits.ENTRY_ITEMS_MAX) {
            throw MalformedStatementException.limit("more than " + ChainLimits.ENTRY_ITEMS_MAX + " items");
        }
        return List.copyOf(items);
    }

    static long count(List<BatchItems> items) {
        long count = 0;
        for (BatchItems some : items) {
            count += some.ranges.count();
        }
        return count;
    }

    /** Reads an optional field: an empty list is written by leaving the field out. */
    static List<BatchItems> readIfAny(JsonFieldReader fields) {
        return fields.optionalObjects("items")
                .map(BatchItems::read)
                .map(BatchItems::checked)
                .orElse(List.of());
    }

    static CanonicalJson addIfAny(CanonicalJson body, List<BatchItems> items) {
        return items.isEmpty() ? body : body.with("items", write(items));
    }
}
