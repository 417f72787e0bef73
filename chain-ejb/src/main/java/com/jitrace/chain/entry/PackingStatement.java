package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/** Items and units are packed into a unit or unpacked from it. */
public sealed interface PackingStatement extends GoodsEventStatement permits PackGoodsStatement, UnpackStatement {
    String unit();

    Contents contents();

    /**
     * What is packed or unpacked; never empty.
     *
     * @param units sorted
     */
    record Contents(List<BatchItems> items, List<String> units) {
        public Contents {
            items = BatchItems.checkedIfAny(items);
            units.forEach(ValueFormatChecks::id);
            units = ValueFormatChecks.ascending("units", units);
            if (items.isEmpty() && units.isEmpty()) {
                throw MalformedStatementException.form("neither items nor units");
            }
        }

        public static Contents of(EventGoods.Loose items) {
            return new Contents(items.items(), List.of());
        }

        public static Contents of(String... units) {
            return new Contents(List.of(), List.of(units));
        }

        CanonicalJson addTo(CanonicalJson body) {
            CanonicalJson more = BatchItems.addIfAny(body, items);
            return units.isEmpty() ? more : more.with("units", units);
        }

        static Contents read(JsonFieldReader f) {
            Optional<List<String>> units = f.optionalTexts("units", ValueFormatChecks::id);
            if (units.isPresent() && units.get().isEmpty()) {
                throw MalformedStatementException.form("units is left out when there are none");
            }
            return new Contents(BatchItems.readIfAny(f), units.orElse(List.of()));
        }
    }

    /** Counts the contents and the unit itself. */
    @Override
    default long touches() {
        return BatchItems.count(contents().items()) + contents().units().size() + 1;
    }

    @Override
    default CanonicalJson body() {
        return details().addTo(contents().addTo(CanonicalJson.EMPTY)).with("unit", unit());
    }
}
