package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parts are built into an item or taken out of it. */
public sealed interface AssemblyStatement extends GoodsEventStatement permits AssembleStatement, DisassembleStatement {
    /** The item that consumes or gives back the parts. */
    ItemReference item();

    Parts parts();

    /** A number of parts of one lot that have no codes of their own. */
    record Quantity(String lot, long qty) {
        public Quantity {
            ValueFormatChecks.id(lot);
            ValueFormatChecks.between("qty", qty, 1, ChainLimits.NUMBER_MAX);
        }
    }

    /**
     * Parts with codes of their own and parts that are only counted; never empty.
     *
     * @param stock sorted by lot
     */
    record Parts(List<BatchItems> items, List<Quantity> stock) {
        public Parts {
            items = BatchItems.checkedIfAny(items);
            ValueFormatChecks.ascending(
                    "stock", stock.stream().map(Quantity::lot).toList());
            stock = List.copyOf(stock);
            if (items.isEmpty() && stock.isEmpty()) {
                throw MalformedStatementException.form("no parts");
            }
        }

        CanonicalJson addTo(CanonicalJson body) {
            CanonicalJson more = BatchItems.addIfAny(body, items);
            return stock.isEmpty()
                    ? more
                    : more.with(
                            "stock",
                            new Json.Array(stock.stream()
                                    .<Json>map(s -> CanonicalJson.EMPTY
                                            .with("lot", s.lot)
                                            .with("qty", s.qty))
                                    .toList()));
        }

        static Parts read(JsonFieldReader f) {
            List<Quantity> stock = new ArrayList<>();
            Optional<List<CanonicalJson>> lines = f.optionalObjects("stock");
            if (lines.isPresent() && lines.get().isEmpty()) {
                throw MalformedStatementException.form("stock is left out when there is none");
            }
            for (CanonicalJson line : lines.orElse(List.of())) {
                JsonFieldReader inner = new JsonFieldReader(line);
                stock.add(new Quantity(inner.id("lot"), inner.whole("qty", 1, ChainLimits.NUMBER_MAX)));
                inner.end();
            }
            return new Parts(BatchItems.readIfAny(f), stock);
        }
    }

    /** Counts the parts, the stocks and the item itself. */
    @Override
    default long touches() {
        return BatchItems.count(parts().items()) + parts().stock().size() + 1;
    }

    @Override
    default CanonicalJson body() {
        return details().addTo(parts().addTo(CanonicalJson.EMPTY)).with("item", item().toString());
    }
}
