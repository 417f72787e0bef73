package com.jitrace.chain.entry;

import java.util.ArrayList;
import java.util.List;

/** What a recall covers: exactly one of items, lot, product, batch, unit. */
public sealed interface RecallScope {
    record OfItems(List<BatchItems> items) implements RecallScope {
        public OfItems {
            items = BatchItems.checked(items);
        }
    }

    record OfLot(String lot) implements RecallScope {
        public OfLot {
            ValueFormatChecks.id(lot);
        }
    }

    record OfProduct(String product) implements RecallScope {
        public OfProduct {
            ValueFormatChecks.id(product);
        }
    }

    record OfBatch(String batch) implements RecallScope {
        public OfBatch {
            ValueFormatChecks.ref(batch);
        }
    }

    record OfUnit(String unit) implements RecallScope {
        public OfUnit {
            ValueFormatChecks.id(unit);
        }
    }

    static CanonicalJson write(RecallScope scope) {
        if (scope instanceof OfItems items) {
            return CanonicalJson.EMPTY.with("items", BatchItems.write(items.items()));
        } else if (scope instanceof OfLot lot) {
            return CanonicalJson.EMPTY.with("lot", lot.lot());
        } else if (scope instanceof OfProduct product) {
            return CanonicalJson.EMPTY.with("product", product.product());
        } else if (scope instanceof OfUnit unit) {
            return CanonicalJson.EMPTY.with("unit", unit.unit());
        }
        return CanonicalJson.EMPTY.with("batch", ((OfBatch) scope).batch());
    }

    /** Reads what {@link #write} wrote; throws {@link MalformedStatementException} for anything else. */
    static RecallScope parse(CanonicalJson json) {
        return read(new JsonFieldReader(json));
    }

    static RecallScope read(JsonFieldReader fields) {
        List<RecallScope> scopes = new ArrayList<>();
        fields.optionalObjects("items").ifPresent(o -> scopes.add(new OfItems(BatchItems.read(o))));
        fields.optional("lot", ValueFormatChecks::id).ifPresent(l -> scopes.add(new OfLot(l)));
        fields.optional("product", ValueFormatChecks::id).ifPresent(p -> scopes.add(new OfProduct(p)));
        fields.optional("batch", ValueFormatChecks::ref).ifPresent(b -> scopes.add(new OfBatch(b)));
        fields.optional("unit", ValueFormatChecks::id).ifPresent(u -> scopes.add(new OfUnit(u)));
        if (scopes.size() != 1) {
            throw MalformedStatementException.form("exactly one of items, lot, product, batch, unit");
        }
        return scopes.get(0);
    }
}
