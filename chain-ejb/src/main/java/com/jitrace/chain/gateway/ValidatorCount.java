package com.jitrace.chain.gateway;

import java.util.List;

/**
 * How many validators sign, as one node sees it. Metrics, health checks, pages and alerts all ask this class. It counts signatures, because a
 * validator that has halted or abstains still answers.
 *
 * @param validators number in the set that signs the next block
 * @param signing how many of them have signed a recent block
 * @param missing the names of those that are known not to have done so
 * @param hasRecentBlock without one, a missing signature says nothing about a single validator
 */
public record ValidatorCount(int validators, int quorum, int signing, List<String> missing, boolean hasRecentBlock) {
    /** An idle chain makes a block each minute. The rest allows for a change of leader. */
    public static final long RECENT_SECONDS = 80;

    public static final long RECENT_MILLIS = RECENT_SECONDS * 1_000;

    /** Shorter, so that a standstill is known before the signatures on the last blocks expire one by one. */
    private static final long BLOCK_AGE_MILLIS_MAX = RECENT_MILLIS - 5_000;

    public ValidatorCount {
        missing = List.copyOf(missing);
    }

    public static ValidatorCount of(ChainNetworkStatus network) {
        boolean recentBlock =
                network.ageMillis().filter(age -> age <= BLOCK_AGE_MILLIS_MAX).isPresent();
        return new ValidatorCount(
                network.validators().size(),
                network.quorum(),
                named(network, SigningState.SIGNING).size(),
                named(network, SigningState.MISSING),
                recentBlock);
    }

    private static List<String> named(ChainNetworkStatus network, SigningState state) {
        return network.validators().stream()
                .filter(validator -> validator.signing() == state)
                .map(ChainNetworkStatus.Validator::name)
                .toList();
    }

    /** Whether this node has watched for long enough, and no block was signed. */
    public boolean standsStill() {
        return !missing.isEmpty() && !hasRecentBlock;
    }

    /** False after a start or a change of the set, until each validator has signed or one is known to be missing. */
    public boolean isKnown() {
        return signing == validators || !missing.isEmpty();
    }

    /** An English sentence for programs and logs; web pages have translated texts. */
    public String sentence() {
        if (standsStill()) {
            return "No block has been signed for more than a minute";
        }
        String count = signing + " of " + validators + " validators sign, and a block needs " + quorum;
        if (!isKnown()) {
            return count + ". The others have not been watched for " + RECENT_SECONDS + " seconds yet";
        }
        return missing.isEmpty()
                ? count
                : count + ". No signature for " + RECENT_SECONDS + " seconds from " + String.join(", ", missing);
    }
}
