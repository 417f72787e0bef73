package com.jitrace.app.consumer.availability;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.Code;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The time between a backup and its restore, in milliseconds since 1970.
 *
 * @param losesEntries whether the chain's entries of that time are lost, and not only their details
 * @param incomplete the ids of products that were described in that time, the refs of batches whose codes are lost, and the GTINs
 *     whose adopted serials may be
 */
public record RestoreDataGap(long backupAt, long restoredAt, boolean losesEntries, Set<String> incomplete) {
    /** For notes on items that may not be concerned, and for owners, whose proofs are not green while they have a note. */
    private static final Duration RECENT = Duration.ofDays(30);

    boolean isRecent(Verdict verdict) {
        return verdict.record().checkedAt() - restoredAt < RECENT.toMillis();
    }

    /** What this verdict may lack. The link of a lost adopted serial names no batch, and may look like a mistyped code. */
    Optional<Verdict.Reason> noteOn(Optional<String> gtin, Verdict verdict) {
        boolean recent = isRecent(verdict);
        if (verdict.item().isEmpty()) {
            if (recent
                    && gtin.filter(digits -> losesEntries || incomplete.contains(digits))
                            .isPresent()) {
                return note(
                        VerdictWording.RECORDS_LOST,
                        verdict.state() == VerdictState.UNKNOWN || verdict.state() == VerdictState.MISTYPED);
            }
            boolean lost = (recent && losesEntries)
                    || Code.read(verdict.code())
                            .filter(code -> incomplete.contains(code.ref().value()))
                            .isPresent();
            return note(VerdictWording.RECORDS_LOST, verdict.state() == VerdictState.UNKNOWN && lost);
        } else if (losesEntries) {
            return note(VerdictWording.RECORDS_LOST, recent);
        }
        return note(
                VerdictWording.DETAILS_LOST,
                (recent && incomplete.contains(verdict.item().get().productId().value())) || hasStepOf(verdict));
    }

    boolean hasStepOf(Verdict verdict) {
        return verdict.events().stream()
                .anyMatch(event -> backupAt < event.blockTime() && event.blockTime() <= restoredAt);
    }

    Verdict.Reason note(String detail) {
        return new Verdict.Reason(
                Verdict.Question.STATUS,
                Verdict.Answer.NOT_CHECKED,
                detail,
                TimeZones.day(backupAt, "").toString());
    }

    private Optional<Verdict.Reason> note(String detail, boolean applies) {
        return applies ? Optional.of(note(detail)) : Optional.empty();
    }
}
