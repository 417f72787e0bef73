package com.jitrace.chain.entry;

import java.util.List;
import java.util.Optional;

/** The goods of an event: either single items, or a unit with everything in it. */
public sealed interface EventGoods {
    /** Single items, sorted by batch. */
    record Loose(List<BatchItems> items) implements EventGoods {
        public Loose {
            items = BatchItems.checked(items);
        }

        @Override
        public CanonicalJson addTo(CanonicalJson body) {
            return body.with("items", BatchItems.write(items));
        }

        @Override
        public long touches() {
            return BatchItems.count(items);
        }
    }

    /** A unit that is in no other unit. Only its own state entry is written, however much it contains. */
    record OfUnit(String unit) implements EventGoods {
        public OfUnit {
            ValueFormatChecks.id(unit);
        }

        @Override
        public CanonicalJson addTo(CanonicalJson body) {
            return body.with("unit", unit);
        }

        @Override
        public long touches() {
            return 1;
        }
    }

    CanonicalJson addTo(CanonicalJson body);

    /** How many items and units the event writes. */
    long touches();

    static EventGoods items(BatchItems... items) {
        return new Loose(List.of(items));
    }

    static EventGoods items(String batch, IndexRanges ranges) {
        return items(new BatchItems(batch, ranges));
    }

    static EventGoods unit(String unit) {
        return new OfUnit(unit);
    }

    /** Refuses a unit: acts that change the state of items, such as a sale, must name the items. */
    static void onlyItems(EventGoods goods) {
        if (!(goods instanceof Loose)) {
            throw MalformedStatementException.form("this act names items, not a unit");
        }
    }

    static EventGoods read(JsonFieldReader fields) {
        Optional<EventGoods> items = fields.optionalObjects("items").map(o -> new Loose(BatchItems.read(o)));
        Optional<EventGoods> unit =
                fields.optional("unit", ValueFormatChecks::id).map(OfUnit::new);
        if (items.isPresent() == unit.isPresent()) {
            throw MalformedStatementException.form("exactly one of items, unit");
        }
        return items.or(() -> unit).orElseThrow();
    }
}
