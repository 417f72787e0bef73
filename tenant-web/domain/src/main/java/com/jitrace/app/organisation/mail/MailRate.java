package com.jitrace.app.organisation.mail;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** How many letters the provider takes from all web nodes together, and how the organisations share them. */
public record MailRate(int perMinute, int perDay) {
    /** The limits of a mailbox in Microsoft 365. */
    public static final MailRate DEFAULT = new MailRate(30, 10_000);

    public static final MailRate UNLIMITED = new MailRate(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** This much of a minute and of a day is left for account letters. */
    static final int ACCOUNT_RESERVE_PERCENT = 10;

    /** This much of a day is left for the lanes that have sent little, so that one large recall cannot use the day up. */
    static final int SMALL_SENDER_RESERVE_PERCENT = 25;

    static final int SMALL_SENDER_PERCENT = 5;

    public MailRate {
        if (perMinute < 1 || perDay < 1) {
            throw new IllegalArgumentException(
                    "JITRACE_MAIL_PER_MINUTE and JITRACE_MAIL_PER_DAY must be at least 1, not " + perMinute + " and "
                            + perDay);
        }
    }

    /** A lane of an organisation in which a letter is due. */
    record DueLane(String senderId, MailLane lane) {}

    /**
     * Chooses the lane that sends next: account letters first, then the organisation that has waited longest for a turn, and its most urgent lane.
     * Empty while the rate allows none of them a letter.
     */
    Optional<DueLane> next(List<DueLane> due, long lastMinute, List<MailUsage> lastDay) {
        long ofAll = lastDay.stream().mapToLong(MailUsage::letters).sum();
        Map<DueLane, Long> ofLane = lastDay.stream()
                .collect(Collectors.toMap(usage -> new DueLane(usage.senderId(), usage.lane()), MailUsage::letters));
        Map<String, Long> lastTurns =
                lastDay.stream().collect(Collectors.toMap(MailUsage::senderId, MailUsage::lastTurn, Math::max));
        return due.stream()
                .filter(one -> allows(one.lane(), ofLane.getOrDefault(one, 0L), ofAll, lastMinute))
                .min(Comparator.comparing((DueLane one) -> one.lane() != MailLane.ACCOUNT)
                        .thenComparing(one -> lastTurns.getOrDefault(one.senderId(), 0L))
                        .thenComparing(DueLane::lane));
    }

    private boolean allows(MailLane lane, long dayOfLane, long dayOfAll, long lastMinute) {
        int reserve = lane == MailLane.ACCOUNT ? 0 : ACCOUNT_RESERVE_PERCENT;
        boolean small = dayOfLane <= share(perDay, SMALL_SENDER_PERCENT);
        return lastMinute < perMinute - share(perMinute, reserve)
                && dayOfAll < perDay - share(perDay, small ? reserve : SMALL_SENDER_RESERVE_PERCENT);
    }

    private static long share(long letters, int percent) {
        return letters * percent / 100;
    }
}
