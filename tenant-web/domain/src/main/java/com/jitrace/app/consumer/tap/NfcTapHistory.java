package com.jitrace.app.consumer.tap;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.nfc.NfcSunMessage;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The taps of one item, locked for the caller's transaction, so that of two equal taps only one is fresh. */
final class NfcTapHistory {
    static final int NO_BROWSER = 0;

    private static final int CHIPS_MAX = 10;

    /** A phone reads a tag a few times without opening its link. A person who collects links for copies reads it far more often. */
    private static final int SKIPPED_READS_MIN = 100;

    /** A browser or a proxy may send a request again when its answer was lost or late. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    /** So that one person cannot make an alert grow by reloading. */
    private static final Duration BETWEEN_DOUBTS = Duration.ofHours(1);

    private final IssuedItem item;
    private final Map<String, Integer> counters = new TreeMap<>();
    private long tappedAt;
    private int reused;
    private int invalid;
    private int skipped;
    private long doubtedAt;
    private int reuseSourceHash;
    private int lastBrowserHash;
    private boolean newDoubt;

    NfcTapHistory(IssuedItem item, NfcTapRepository.Taps stored) {
        this.item = item;
        Arrays.stream(stored.chips().split(" "))
                .filter(chip -> !chip.isEmpty())
                .map(chip -> chip.split(":", 2))
                .forEach(chip -> counters.put(chip[0], Integer.valueOf(chip[1])));
        tappedAt = stored.tappedAt();
        reused = stored.reused();
        invalid = stored.invalid();
        skipped = stored.skipped();
        doubtedAt = stored.doubtedAt();
        reuseSourceHash = stored.sourceHash();
        lastBrowserHash = stored.browserHash();
    }

    TagTapStatus addInvalid(long now) {
        if (countDoubt(now)) {
            invalid++;
        }
        return new TagTapStatus(TagTapStatus.Result.INVALID, 0);
    }

    /** A source that reuses links again and again counts once. The browser of the newest tap gets its first answer for a minute. */
    TagTapStatus add(NfcSunMessage message, int sourceHash, int browserHash, long now) {
        boolean newChip = !counters.containsKey(message.uid());
        int highest = counters.getOrDefault(message.uid(), 0);
        if (newChip && counters.size() == CHIPS_MAX) {
            return addInvalid(now);
        }
        if (!newChip && message.counter() <= highest) {
            boolean retry = message.counter() == highest && now - tappedAt < RETRY.toMillis();
            if (retry && browserHash != NO_BROWSER && browserHash == lastBrowserHash) {
                return accepted(message);
            }
            if (!retry && sourceHash != reuseSourceHash && countDoubt(now)) {
                reused++;
                reuseSourceHash = sourceHash;
            }
            return new TagTapStatus(TagTapStatus.Result.REUSED, message.counter());
        }
        int gap = message.counter() - highest - 1;
        if (gap >= SKIPPED_READS_MIN && gap > skipped) {
            skipped = gap;
            newDoubt = true;
        }
        counters.put(message.uid(), message.counter());
        tappedAt = now;
        lastBrowserHash = browserHash;
        newDoubt |= newChip && counters.size() > 1;
        return accepted(message);
    }

    private TagTapStatus accepted(NfcSunMessage message) {
        return new TagTapStatus(
                counters.size() > 1 ? TagTapStatus.Result.SEVERAL_CHIPS : TagTapStatus.Result.FRESH, message.counter());
    }

    private boolean countDoubt(long now) {
        newDoubt = now - doubtedAt >= BETWEEN_DOUBTS.toMillis();
        if (newDoubt) {
            doubtedAt = now;
        }
        return newDoubt;
    }

    /** Present when the added tap gave the brand something new to hear. */
    Optional<TagDoubtedEvent> doubt() {
        int highest = counters.values().stream().reduce(0, Math::max);
        return newDoubt
                ? Optional.of(new TagDoubtedEvent(
                        item.ref().value(), item.index(), highest, counters.size(), reused, invalid, skipped))
                : Optional.empty();
    }

    NfcTapRepository.Taps taps() {
        String chips = counters.entrySet().stream()
                .map(chip -> chip.getKey() + ":" + chip.getValue())
                .collect(Collectors.joining(" "));
        return new NfcTapRepository.Taps(
                chips, tappedAt, reused, invalid, skipped, doubtedAt, reuseSourceHash, lastBrowserHash);
    }
}
