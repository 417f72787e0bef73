package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.ParsedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Undoes the last entry about some goods. The values that an entry replaced are kept for 72 hours of block time. Like the nonces they are not part
 * of the state root, because every node derives them from the log.
 */
final class CorrectionRules {
    private static final String ENTRIES = "entries";

    private static final String PLACE = "i";

    private CorrectionRules() {}

    /** Stores the values that the entries of a batch replaced; nothing if none of its entries can be undone. */
    static void remember(
            StateOverlay state, ParsedBatch batch, ExecutionTime moment, List<EntryUndoValues> footprints) {
        List<Json> entries = new ArrayList<>();
        for (int place = 0; place < footprints.size(); place++) {
            EntryUndoValues footprint = footprints.get(place);
            if (!footprint.isEmpty()) {
                entries.add(CanonicalJson.EMPTY
                        .with(PLACE, place)
                        .with("leaf", footprint.leaf().hex())
                        .with("pasts", new Json.Array(List.copyOf(footprint.pasts()))));
            }
        }
        if (!entries.isEmpty()) {
            CanonicalJson record = CanonicalJson.EMPTY
                    .with("author", batch.header().author())
                    .with(ENTRIES, new Json.Array(entries))
                    .with("time", moment.time());
            state.keep(batch.batchId(), record);
        }
    }

    /** Step "fields": refuses unless the entry exists, is at most 72 hours old and can be undone. */
    static CanonicalJson named(EntryContext at, CorrectStatement correct) {
        return record(at, correct).stream()
                .flatMap(r -> objects(r, ENTRIES).stream())
                .filter(e -> e.whole(PLACE) == correct.entry().place())
                .findFirst()
                .orElseThrow(() -> RuleViolationException.rule(
                        RefusalReason.UNKNOWN,
                        "no entry " + correct.entry() + " of the last 72 h that can be corrected"));
    }

    private static List<CanonicalJson> objects(CanonicalJson of, String name) {
        return of.get(name).orElseThrow() instanceof Json.Array array
                ? array.values().stream().map(CanonicalJson.class::cast).toList()
                : List.of();
    }

    static void onlyAuthor(EntryContext at, CorrectStatement correct) {
        unless(
                record(at, correct)
                        .filter(r -> r.text("author").equals(at.author()))
                        .isPresent(),
                RefusalReason.NOT_AUTHORISED,
                () -> "entry " + correct.entry() + " is another party's");
    }

    private static Optional<CanonicalJson> record(EntryContext at, CorrectStatement correct) {
        return at.state()
                .past(correct.entry().batchId())
                .filter(r -> r.whole("time") + ChainLimits.CORRECTION_AGE_MILLIS_MAX >= at.time());
    }

    static LedgerItem corrected(EntryContext at, CorrectStatement correct, LedgerItem item) {
        return past(at, correct, item.fields()).map(item::asBefore).orElse(item);
    }

    static LedgerUnit corrected(EntryContext at, CorrectStatement correct, LedgerUnit unit) {
        return past(at, correct, unit.fields()).map(unit::asBefore).orElse(unit);
    }

    /** The value before that entry; empty if a later entry has changed the item or unit. */
    private static Optional<CanonicalJson> past(EntryContext at, CorrectStatement correct, CanonicalJson now) {
        CanonicalJson entry = named(at, correct);
        List<CanonicalJson> pasts = objects(entry, "pasts");
        unless(
                !pasts.isEmpty(),
                RefusalReason.STATE,
                () -> "the entry found its goods in more than " + EntryUndoValues.PASTS_MAX + " different states");
        Hash leaf = Hash.hex(entry.text("leaf"));
        return pasts.stream().filter(p -> LedgerUnit.lastWas(now, p, leaf)).findFirst();
    }
}
