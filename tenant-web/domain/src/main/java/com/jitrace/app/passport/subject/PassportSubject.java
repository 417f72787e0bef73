package com.jitrace.app.passport.subject;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;
import java.util.Locale;

/**
 * A model, lot or item that exists.
 *
 * @param identifier with the GTIN, and for an item with its present lot
 * @param keys under which the versions of its model, its lot and itself are stored, in this order
 */
public record PassportSubject(
        OrganisationId brand, String productName, ProductIdentifier identifier, List<String> keys) {
    /** The keys of a batch's items sort by their index. */
    public static String itemKey(BatchRef ref, int index) {
        return String.format(Locale.ROOT, "%s/%08d", ref, index);
    }

    public static int indexOf(String itemKey) {
        return Integer.parseInt(itemKey.substring(itemKey.indexOf('/') + 1));
    }

    public static BatchRef refOf(String itemKey) {
        return new BatchRef(itemKey.substring(0, itemKey.indexOf('/')));
    }

    public ProductId productId() {
        return new ProductId(keys.getFirst());
    }

    public String key() {
        return keys.getLast();
    }

    public PassportGranularity granularity() {
        return identifier.granularity();
    }

    /** The lot's label, or the item as {@code ref/index}, because codes are not stored; "" for a model. */
    public String qualifier() {
        return granularity() == PassportGranularity.ITEM ? refOf(key()) + "/" + indexOf(key()) : identifier.lot();
    }

    PassportSubject inLot(String lot, String label) {
        return new PassportSubject(
                brand,
                productName,
                new ProductIdentifier(identifier.gtin(), label, identifier.code()),
                List.of(productId().value(), lot, key()));
    }

    /** The same item, with a serial in place of its code. */
    public PassportSubject namedBy(String serial) {
        return new PassportSubject(
                brand, productName, new ProductIdentifier(identifier.gtin(), identifier.lot(), serial), keys);
    }
}
