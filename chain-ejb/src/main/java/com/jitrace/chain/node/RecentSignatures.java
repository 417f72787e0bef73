package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.gateway.SigningState;
import com.jitrace.chain.gateway.ValidatorCount;
import com.jitrace.chain.validator.Vote;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The newest certified block that each validator has signed. A certificate holds only a quorum of signatures, and would never show the slowest
 * validator, so votes count too, whether they arrive before their block or after it. It only observes, and has no part in certifying.
 */
final class RecentSignatures {
    /** Covers a follower that fetches the blocks of a busy chain a few seconds after their votes. */
    private static final int BLOCKS_MAX = 256;

    /** On a busy chain, one signature of each validator is verified in this time. */
    private static final long VERIFY_EACH_MILLIS = 2_000;

    private static final class Signer {
        private final VerificationKey vkey;
        private final long watchedSince;

        /** Its votes for blocks that are not certified here yet, in the order of their arrival. */
        private final Deque<Vote> early = new ArrayDeque<>();

        private Optional<Long> blockTime = Optional.empty();

        private Signer(VerificationKey vkey, long watchedSince) {
            this.vkey = vkey;
            this.watchedSince = watchedSince;
        }

        private void count(Vote vote, long time) {
            boolean due =
                    blockTime.filter(last -> time - last < VERIFY_EACH_MILLIS).isEmpty();
            if (due && vote.line().isOf(vkey, vote.text().text())) {
                blockTime = Optional.of(time);
            }
        }
    }

    private final Map<String, Signer> signers = new HashMap<>();
    private final LinkedHashMap<CheckpointText, Long> blockTimes = new LinkedHashMap<>();
    private long certifiedSize;

    /** Begins to watch the validators that are new in this set, and forgets those that have left it. */
    synchronized void watch(ValidatorSet set, long now) {
        signers.values().removeIf(signer -> !set.validators().contains(signer.vkey));
        set.validators().forEach(vkey -> watched(vkey, now));
    }

    private Signer watched(VerificationKey vkey, long now) {
        return signers.computeIfAbsent(vkey.name(), name -> new Signer(vkey, now));
    }

    /** A vote counts only for its sender, so that no node can displace another's. */
    synchronized void voted(String sender, Vote vote) {
        Signer signer = signers.get(sender);
        if (signer == null) {
            return;
        }
        Long time = blockTimes.get(vote.text());
        if (time != null) {
            signer.count(vote, time);
        } else if (vote.text().size() > certifiedSize && !vote.equals(signer.early.peekLast())) {
            signer.early.addLast(vote);
            if (signer.early.size() > BLOCKS_MAX) {
                signer.early.removeFirst();
            }
        }
    }

    /** @param time the block's own, so that neither a repeated vote nor an old block that is fetched now counts as recent */
    synchronized void certified(CheckpointCertificate certificate, long time, long now) {
        CheckpointText text = certificate.checkpoint();
        certifiedSize = text.size();
        if (now - time > ValidatorCount.RECENT_MILLIS) {
            return;
        }
        blockTimes.put(text, time);
        if (blockTimes.size() > BLOCKS_MAX) {
            blockTimes.pollFirstEntry();
        }
        certificate.lines().forEach(line -> voted(line.name(), new Vote(text, line)));
        for (Signer signer : signers.values()) {
            signer.early.stream()
                    .filter(vote -> vote.text().equals(text))
                    .findFirst()
                    .ifPresent(vote -> signer.count(vote, time));
            signer.early.removeIf(vote -> vote.text().size() <= text.size());
        }
    }

    /** The time of the newest block on which this validator's signature was verified since this node's start. */
    synchronized Optional<Long> signedTime(String name) {
        return Optional.ofNullable(signers.get(name)).flatMap(signer -> signer.blockTime);
    }

    synchronized SigningState state(VerificationKey vkey, long now) {
        Signer signer = watched(vkey, now);
        if (signer.blockTime
                .filter(time -> now - time <= ValidatorCount.RECENT_MILLIS)
                .isPresent()) {
            return SigningState.SIGNING;
        }
        return now - signer.watchedSince > ValidatorCount.RECENT_MILLIS ? SigningState.MISSING : SigningState.UNKNOWN;
    }
}
