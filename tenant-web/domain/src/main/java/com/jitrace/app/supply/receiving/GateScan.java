package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScannedGoods;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/**
 * One decision at a gate, which never changes. Each decision has the hash of the one before it, and entries on the chain carry the hash of their
 * decision. So every entry also fixes all earlier decisions, even those about codes that are not on the chain.
 */
@Entity
@Immutable
@Table(name = "receiving_scan")
public class GateScan {
    /** Most stored characters of the scanned text. */
    static final int SEEN_CHARACTERS_MAX = 200;

    private static final String LIST_FORM = "Array[values=";

    @Id
    private String id;

    private String gateId;
    private long place;
    private String clientId;
    private String seen;
    private @Nullable String productId;
    private @Nullable String ref;
    private int itemIndex;
    private @Nullable String unitId;
    private int unitParts;
    private String troubles;

    @Enumerated(EnumType.STRING)
    private GateVerdictKind decision;

    private String reasons;
    private String words;
    private String wordsChinese;
    private String measured;
    private @Nullable String overrules;
    private String doc;
    private long outboxId;
    private long scannedAt;
    private long decidedAt;
    private String decidedBy;
    private String decidedByName;

    @SuppressWarnings("NullAway.Init")
    protected GateScan() {}

    GateScan(GateDecisionRecord verdict, String doc, long outboxId, String wordsChinese) {
        this.wordsChinese = wordsChinese;
        this.id = verdict.id();
        this.gateId = verdict.gateId();
        this.place = verdict.place();
        this.clientId = verdict.scan().clientId();
        this.seen = verdict.scan().seen();
        this.troubles = "";
        verdict.arrival().ifPresent(this::of);
        this.decision = verdict.decision().decision();
        this.reasons = verdict.decision().reasons().stream().map(Enum::name).collect(Collectors.joining(" "));
        this.words = verdict.words();
        this.measured = verdict.scan().measured();
        this.overrules = verdict.overrules().orElse(null);
        this.doc = doc;
        this.outboxId = outboxId;
        this.scannedAt = verdict.scan().at();
        this.decidedAt = verdict.decidedAt();
        this.decidedBy = verdict.by().accountId();
        this.decidedByName = verdict.by().displayName();
    }

    private void of(GateScannedGoods arrival) {
        if (arrival instanceof GatePartItem item) {
            productId = item.product().value();
            ref = item.ref().value();
            itemIndex = item.index();
        } else if (arrival instanceof GatePartUnit unit) {
            unitId = unit.id();
            unitParts = unit.parts();
            troubles = unit.written().toString();
        }
    }

    public String id() {
        return id;
    }

    public String gateId() {
        return gateId;
    }

    /** Number of the decision at its gate, from 1. */
    public long place() {
        return place;
    }

    public String clientId() {
        return clientId;
    }

    /** The code on the part as the scanner read it. */
    public String seen() {
        return seen;
    }

    /** Product id; "" for a unit, and when it is no part of this organisation. */
    public ProductId productId() {
        return new ProductId(productId == null ? "" : productId);
    }

    /** The item; empty for a unit, and when it is no part of this organisation. */
    public Optional<GatePartItem> item() {
        return ref == null || productId == null
                ? Optional.empty()
                : Optional.of(new GatePartItem(new ProductId(productId), new BatchRef(ref), itemIndex));
    }

    /** The unit, if a unit's label was scanned. */
    public Optional<GatePartUnit> unit() {
        return Optional.ofNullable(unitId)
                .map(known -> new GatePartUnit(known, unitParts, GatePartUnit.read(troubles)));
    }

    Optional<GateScannedGoods> goods() {
        return item().<GateScannedGoods>map(item -> item).or(this::unit);
    }

    public GateVerdictKind decision() {
        return decision;
    }

    /** Older rows of waiting parts have the reason of a rejection; they cannot be rewritten, because their hash is on the chain. */
    public List<GateRefusalReason> reasons() {
        return reasons(decision, reasons);
    }

    static List<GateRefusalReason> reasons(GateVerdictKind decision, String stored) {
        return decision == GateVerdictKind.QUARANTINE
                        && List.of("UNKNOWN", "NOT_ADDRESSED").contains(stored)
                ? List.of(GateRefusalReason.AWAITS_RECORD)
                : reasons(stored);
    }

    /** Reads names that are divided by spaces. */
    public static List<GateRefusalReason> reasons(String reasons) {
        return reasons.isEmpty()
                ? List.of()
                : Arrays.stream(reasons.split(" "))
                        .map(GateRefusalReason::valueOf)
                        .toList();
    }

    /** Whether a part was measured out of its unit and no problem was found; it comes in with the unit. */
    public boolean isGoodSample() {
        return ref != null && !measured.isEmpty() && reasons().equals(List.of(GateRefusalReason.IN_UNIT));
    }

    /** Whether it is about a unit that only waits for its sample; pages do not call that put aside. */
    public boolean awaitsSample() {
        return reasons().equals(List.of(GateRefusalReason.SAMPLE_IN_UNIT));
    }

    /** Whether the part was put aside only because its record had not come. */
    public boolean awaitsRecord() {
        return judged().awaitsRecord();
    }

    GateDecision judged() {
        return new GateDecision(decision, reasons());
    }

    /** The user's remark, the text of the rule that refused the receipt, or "". */
    public String words() {
        return words;
    }

    /** The same with a rule's text in the reader's language. */
    public String words(Language language) {
        return new BilingualText(words, wordsChinese.isEmpty() ? words : wordsChinese).in(language);
    }

    /** Present if a rule refused the receipt. */
    public Optional<BilingualText> ruleText() {
        return Optional.of(BilingualText.by(this::words))
                .filter(text -> reasons().contains(GateRefusalReason.AGAINST_RULE) && !words.isEmpty());
    }

    /** The measurements as JSON, or "". */
    public String measured() {
        return asJson(measured);
    }

    /** Older rows have the objects in the text form of a Java list; they cannot be rewritten, because their hash is on the chain. */
    static String asJson(String stored) {
        return stored.startsWith(LIST_FORM)
                ? stored.substring(LIST_FORM.length(), stored.length() - 1).replace("}, {\"name\":", "},{\"name\":")
                : stored;
    }

    /** Id of the decision that this one overruled, or "". */
    public String overrules() {
        return overrules == null ? "" : overrules;
    }

    /** SHA-256 of the decision's document, as in the entry on the chain. */
    public String doc() {
        return doc;
    }

    /** Row of the outbox with the receipt or the observation; 0 when nothing was sent to the chain. */
    public long outboxId() {
        return outboxId;
    }

    /** When the part was scanned according to the device, milliseconds since 1970, UTC. */
    public long scannedAt() {
        return scannedAt;
    }

    public long decidedAt() {
        return decidedAt;
    }

    public String decidedBy() {
        return decidedBy;
    }

    public String decidedByName() {
        return decidedByName;
    }

    static CanonicalJson document(GateDecisionRecord verdict, String previous) {
        CanonicalJson document = CanonicalJson.EMPTY
                .with("at", verdict.decidedAt())
                .with("by", verdict.by().accountId())
                .with("decision", verdict.decision().decision().name())
                .with("gate", verdict.gateId())
                .with("id", verdict.id())
                .with("measured", verdict.scan().measured())
                .with("place", verdict.place())
                .with("previous", previous)
                .with(
                        "reasons",
                        verdict.decision().reasons().stream().map(Enum::name).collect(Collectors.joining(" ")))
                .with("scanned", verdict.scan().at())
                .with("seen", verdict.scan().seen())
                .with("words", verdict.words());
        return withUnit(
                verdict,
                verdict.overrules().map(id -> document.with("overrules", id)).orElse(document));
    }

    private static CanonicalJson withUnit(GateDecisionRecord verdict, CanonicalJson document) {
        return verdict.arrival()
                .filter(GatePartUnit.class::isInstance)
                .map(GatePartUnit.class::cast)
                .map(unit -> document.with("troubles", unit.written())
                        .with("unit", unit.id())
                        .with("unitParts", unit.parts()))
                .orElse(document);
    }

    /** The measurements like "length 10.2 mm", by name. */
    public List<String> measuredValues() {
        if (measured.isEmpty()) {
            return List.of();
        }
        return SpecificationDeviation.objects(measured())
                .map(one -> shown(one.text("name"), one.text("value"), one.text("unit")))
                .toList();
    }

    public static String shown(String name, String value, String unit) {
        return (name + " " + value + " " + (unit.equals("1") ? "" : SpecificationCharacteristic.asDrawn(unit))).strip();
    }
}
