package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.SaltedOpening;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A maker's record of one part or one lot (docs/spec/documents.md). The chain has a salted commitment to it. Each confidential value is replaced by
 * a commitment of its own, so that the rest can be shown without it.
 *
 * @param subject the item's name on the chain, like {@code ABCDE/17}, or for a lot the items of one batch, like {@code ABCDE/0-499}
 * @param product id of the part number, 32 hex digits
 * @param specification hash of the specification's version, 64 hex digits
 * @param serial the maker's own number of the piece or of the lot, up to 80 characters, may be ""
 * @param lot the maker's number of the lot that the piece belongs to, up to 80 characters, may be ""
 * @param heat the heat that this lot was made from, up to 80 characters; "" if it is unknown or is the lot itself
 * @param certificate SHA-256 of the certificate of conformity, or ""
 */
public record PartMeasurementRecord(
        String subject,
        ProductId product,
        String specification,
        String serial,
        String lot,
        String heat,
        String certificate,
        MeasuredValues measured) {
    public static final int SERIAL_CHARACTERS_MAX = 80;

    private static final Pattern SUBJECT = Pattern.compile("[0-9A-Z]{5}/[0-9]{1,8}(-[0-9]{1,8})?");
    private static final Pattern PRODUCT = Pattern.compile("[0-9a-f]{32}");

    /** The opening of a sealed value. */
    public record Seal(String name, SaltedOpening opening) {}

    /**
     * The record in its committed form.
     *
     * @param content canonical JSON, with commitments in place of sealed values
     * @param opening of the whole record, whose commitment is on the chain
     * @param seals openings of the sealed values, by name
     */
    public record Committed(CanonicalJson content, SaltedOpening opening, List<Seal> seals) {
        public Committed {
            seals = List.copyOf(seals);
        }

        /** 64 hex digits, as in the entry's document field on the chain. */
        public String commitment() {
            return opening.commitment().hex();
        }
    }

    public PartMeasurementRecord {
        if (!SUBJECT.matcher(subject).matches()) {
            throw new IllegalArgumentException("not the items of a record: " + subject);
        }
        if (!PRODUCT.matcher(product.value()).matches() || !SpecificationDocument.isHash(specification)) {
            throw new IllegalArgumentException("not a part number and its specification: " + product);
        }
        if (serial.length() > SERIAL_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a serial has up to " + SERIAL_CHARACTERS_MAX + " characters: " + serial);
        }
        if (lot.length() > SERIAL_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a lot has up to " + SERIAL_CHARACTERS_MAX + " characters: " + lot);
        }
        if (heat.length() > SERIAL_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a heat has up to " + SERIAL_CHARACTERS_MAX + " characters: " + heat);
        }
        if (!certificate.isEmpty() && !SpecificationDocument.isHash(certificate)) {
            throw new IllegalArgumentException("a certificate is named by its SHA-256: " + certificate);
        }
    }

    /** A record without a heat. */
    public PartMeasurementRecord(
            String subject,
            ProductId product,
            String specification,
            String serial,
            String lot,
            String certificate,
            MeasuredValues measured) {
        this(subject, product, specification, serial, lot, "", certificate, measured);
    }

    /** The five symbols that identify the items' batch. */
    public BatchRef ref() {
        return new BatchRef(subject.substring(0, subject.indexOf('/')));
    }

    /** The first item's index in its batch. */
    public int first() {
        return Integer.parseInt(places()[0]);
    }

    /** The last item's index in its batch. */
    public int last() {
        return Integer.parseInt(places()[places().length - 1]);
    }

    /** The same record for other items. */
    public PartMeasurementRecord about(BatchRef ref, int first, int last) {
        return new PartMeasurementRecord(
                ref + "/" + IndexRanges.of(first, last),
                product,
                specification,
                serial,
                lot,
                heat,
                certificate,
                measured);
    }

    private String[] places() {
        return subject.substring(subject.indexOf('/') + 1).split("-");
    }

    /**
     * Commits to the record.
     *
     * @param salts gives 16 new random bytes at each call
     */
    public Committed commit(Specification demanded, Supplier<byte[]> salts) {
        return commit(demanded, salts, CanonicalJson.EMPTY);
    }

    /** The same with the further fields of {@link PartRecordOrigin}. */
    public Committed commit(Specification demanded, Supplier<byte[]> salts, CanonicalJson further) {
        List<Seal> seals = new ArrayList<>();
        List<Json> rows = new ArrayList<>();
        for (String name : measured.names()) {
            CanonicalJson open = open(name);
            boolean sealed = demanded.characteristics().stream()
                    .anyMatch(one -> one.confidential() && one.name().equals(name));
            if (sealed) {
                SaltedOpening opening = new SaltedOpening(salts.get(), open.canonical());
                seals.add(new Seal(name, opening));
                rows.add(CanonicalJson.EMPTY
                        .with("name", name)
                        .with("sealed", opening.commitment().hex()));
            } else {
                rows.add(open);
            }
        }
        CanonicalJson content = further.with("certificate", certificate)
                .withText("heat", Optional.of(heat).filter(text -> !text.isEmpty()))
                .withText("lot", Optional.of(lot).filter(text -> !text.isEmpty()))
                .with("product", product.value())
                .with("serial", serial)
                .with("specification", specification)
                .with("subject", subject)
                .with("values", new Json.Array(rows));
        return new Committed(content, new SaltedOpening(salts.get(), content.canonical()), seals);
    }

    private CanonicalJson open(String name) {
        MeasuredValues.Value value = measured.value(name).orElseThrow();
        return CanonicalJson.EMPTY.with("name", name).with("unit", value.unit()).with("value", value.text());
    }

    /**
     * A record as another organisation can read it.
     *
     * @param record without the values that this organisation cannot open
     * @param sealed commitments of those values by name: they show that the values exist
     */
    public record Read(PartMeasurementRecord record, Map<String, String> sealed) {
        public Read {
            sealed = Map.copyOf(sealed);
        }
    }

    /**
     * Reads a committed record.
     *
     * @param opened canonical JSON of the sealed values that this organisation can open, by their commitment
     */
    public static Read read(CanonicalJson content, Map<String, CanonicalJson> opened) {
        Map<String, MeasuredValues.Value> values = new LinkedHashMap<>();
        Map<String, String> sealed = new LinkedHashMap<>();
        for (Json row : ((Json.Array) content.get("values").orElseThrow()).values()) {
            CanonicalJson value = (CanonicalJson) row;
            String seal = value.optionalText("sealed").orElse("");
            CanonicalJson shown = opened.get(seal);
            if (seal.isEmpty()) {
                values.put(value.text("name"), new MeasuredValues.Value(value.text("value"), value.text("unit")));
            } else if (shown != null) {
                values.put(shown.text("name"), new MeasuredValues.Value(shown.text("value"), shown.text("unit")));
            } else {
                sealed.put(value.text("name"), seal);
            }
        }
        PartMeasurementRecord record = new PartMeasurementRecord(
                content.text("subject"),
                new ProductId(content.text("product")),
                content.text("specification"),
                content.text("serial"),
                content.optionalText("lot").orElse(""),
                content.optionalText("heat").orElse(""),
                content.text("certificate"),
                new MeasuredValues(values));
        return new Read(record, sealed);
    }
}
