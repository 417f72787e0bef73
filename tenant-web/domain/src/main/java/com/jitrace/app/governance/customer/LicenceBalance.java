package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.upkeep.ScheduledTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a brand's licences leave at one moment. Times are milliseconds since 1970.
 *
 * @param licences all that it ever had; the one that ends last comes first
 */
public record LicenceBalance(List<HeldLicence> licences, long now) {
    static final Duration FIRST_WARNING = Duration.ofDays(60);
    static final Duration SECOND_WARNING = Duration.ofDays(14);
    static final Duration LAST_WARNING = Duration.ofDays(3);
    static final int FEW_CODES_PERCENT = 20;

    public record HeldLicence(String id, long granted, long issued, long until) {}

    public enum LicenceWarning {
        ENDS_SOON,
        ENDED,
        FEW_CODES,
        NO_CODES
    }

    public LicenceBalance {
        licences = List.copyOf(licences);
    }

    /** The codes that can still be issued. */
    public long left() {
        return licences.stream()
                .filter(one -> one.until() > now)
                .mapToLong(one -> Math.max(0, one.granted() - one.issued()))
                .sum();
    }

    /** The end of the last licence; 0 before the first one is final. */
    public long until() {
        return licences.isEmpty() ? 0 : licences.getFirst().until();
    }

    public List<LicenceWarning> warnings() {
        return Stream.concat(timeWarning().stream(), codesWarning().stream()).toList();
    }

    Optional<LicenceWarning> timeWarning() {
        if (licences.isEmpty() || timeWarningsDue() == 0) {
            return Optional.empty();
        }
        return Optional.of(until() > now ? LicenceWarning.ENDS_SOON : LicenceWarning.ENDED);
    }

    /** Measured by the licence that ends last, so that a large one that is used up does not make a fresh one look small. */
    Optional<LicenceWarning> codesWarning() {
        if (until() <= now || left() > licences.getFirst().granted() * FEW_CODES_PERCENT / 100) {
            return Optional.empty();
        }
        return Optional.of(left() == 0 ? LicenceWarning.NO_CODES : LicenceWarning.FEW_CODES);
    }

    long timeWarningsDue() {
        return warningTimes().filter(time -> time <= now).count();
    }

    /** When time alone next changes the warnings. */
    long nextChange() {
        return Stream.concat(warningTimes(), licences.stream().map(HeldLicence::until))
                .filter(time -> time > now)
                .reduce(ScheduledTask.NEVER, Math::min);
    }

    private Stream<Long> warningTimes() {
        return Stream.of(FIRST_WARNING, SECOND_WARNING, LAST_WARNING, Duration.ZERO)
                .map(before -> until() - before.toMillis());
    }

    /** The end of a further licence. A renewal counts from the present end, so that a brand loses nothing by asking early. */
    long endOfNext(int days) {
        return (timeWarning().isPresent() ? Math.max(now, until()) : now)
                + Duration.ofDays(days).toMillis();
    }
}
