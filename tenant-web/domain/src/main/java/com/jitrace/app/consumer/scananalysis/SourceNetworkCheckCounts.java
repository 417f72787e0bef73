package com.jitrace.app.consumer.scananalysis;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each {@link SourceNetwork} has added to one item's history. It is stored, because a web node knows only the devices that it has seen since its start.
 *
 * @param latest those of the sources that were heard last, the newest first
 */
public record SourceNetworkCheckCounts(List<Voice> latest) {
    public static final SourceNetworkCheckCounts NONE = new SourceNetworkCheckCounts(List.of());

    private static final int KEPT_MAX = 50;

    /** @param checkedOn the day of its last check, in days since 1970; 0 before the first */
    public record Voice(int sourceHash, int checks, long checkedOn, boolean namedPlace, boolean claimed) {
        /** Places are easily invented, so only the first that a source names counts. */
        CheckCountIncrement heard(CheckCountIncrement addition) {
            return switch (addition) {
                case CheckCountIncrement.Reader reader -> namedPlace ? new CheckCountIncrement.Reader("") : reader;
                case CheckCountIncrement.Placed placed -> namedPlace ? new CheckCountIncrement.Placed("") : placed;
                case CheckCountIncrement.Corrected corrected -> new CheckCountIncrement.Placed("");
                case CheckCountIncrement.HiddenCode typed -> typed;
            };
        }

        /** Whether it is already one of the day's crowd, or of those who had the hidden code. */
        boolean repeats(CountedCheck check) {
            return check.addition() instanceof CheckCountIncrement.Reader
                    ? checkedOn == check.epochDay()
                    : claimed && check.addition() == CheckCountIncrement.HiddenCode.SECOND_CLAIM;
        }

        private Voice plus(CountedCheck check) {
            boolean reader = check.addition() instanceof CheckCountIncrement.Reader;
            return new Voice(
                    sourceHash,
                    reader ? checks + 1 : checks,
                    reader ? check.epochDay() : checkedOn,
                    namedPlace || !check.addition().region().isEmpty(),
                    claimed || check.addition() == CheckCountIncrement.HiddenCode.SECOND_CLAIM);
        }

        private String text() {
            return sourceHash + ":" + checks + ":" + checkedOn + ":" + (namedPlace ? "p" : "") + (claimed ? "c" : "");
        }

        private static Voice parse(String text) {
            String[] parts = text.split(":", -1);
            return new Voice(
                    Integer.parseInt(parts[0]),
                    Integer.parseInt(parts[1]),
                    Long.parseLong(parts[2]),
                    parts[3].contains("p"),
                    parts[3].contains("c"));
        }
    }

    public SourceNetworkCheckCounts {
        latest = List.copyOf(latest);
    }

    static SourceNetworkCheckCounts parse(String text) {
        return text.isEmpty()
                ? NONE
                : new SourceNetworkCheckCounts(
                        Stream.of(text.split(" ")).map(Voice::parse).toList());
    }

    String text() {
        return latest.stream().map(Voice::text).collect(Collectors.joining(" "));
    }

    Voice of(int sourceHash) {
        return latest.stream()
                .filter(voice -> voice.sourceHash() == sourceHash)
                .findFirst()
                .orElseGet(() -> new Voice(sourceHash, 0, 0, false, false));
    }

    SourceNetworkCheckCounts plus(CountedCheck check, int sourceHash) {
        if (sourceHash == SourceNetwork.UNKNOWN_HASH) {
            return this;
        }
        return new SourceNetworkCheckCounts(Stream.concat(
                        Stream.of(of(sourceHash).plus(check)),
                        latest.stream().filter(voice -> voice.sourceHash() != sourceHash))
                .limit(KEPT_MAX)
                .toList());
    }

    /** How many sources made the item's checks. Each check whose source is not kept counts as one. */
    int sourcesOf(int allChecks) {
        return latest.size()
                + allChecks
                - latest.stream().mapToInt(Voice::checks).sum();
    }
}
