package com.jitrace.chain.validator;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The last votes of every validator. A vote may arrive before its block, more than once, or for another block. Its signature is verified only when
 * a certificate needs it, or when it contradicts another vote. A validator's votes can only displace its own older ones. Not thread-safe.
 */
public final class VoteTracker {
    /**
     * Enough because other validators are at most a block or two ahead of a node that still needs their votes. A node further behind catches up
     * from certificates.
     */
    private static final int KEPT_OF_EACH = 4;

    private static final class Heard {
        private final VerificationKey vkey;
        private final Vote vote;
        private boolean verified;

        private Heard(VerificationKey vkey, Vote vote) {
            this.vkey = vkey;
            this.vote = vote;
        }

        private boolean signed() {
            verified = verified || vote.line().isOf(vkey, vote.text().text());
            return verified;
        }
    }

    private final Map<VerificationKey, Deque<Heard>> heard = new HashMap<>();

    /** Stores the vote that this node has just signed with its key in this set. */
    public void cast(ValidatorSet set, Vote vote) {
        set.named(vote.line().name()).ifPresent(vkey -> {
            Heard own = new Heard(vkey, vote);
            own.verified = true;
            keep(own);
        });
    }

    /**
     * Stores a vote if its sender is a validator of this set and the vote bears its name. A vote in another's name could displace that one's.
     *
     * @return evidence, if the same key signed another root for this size before
     */
    public Optional<Equivocation> hear(ValidatorSet set, String sender, Vote vote) {
        Optional<VerificationKey> voter =
                set.named(sender).filter(v -> v.name().equals(vote.line().name()));
        if (voter.isEmpty() || of(voter.get()).stream().anyMatch(h -> h.vote.equals(vote))) {
            return Optional.empty();
        }
        Heard next = new Heard(voter.get(), vote);
        Optional<Equivocation> lie = of(next.vkey).stream()
                .filter(h -> contradict(h.vote.text(), vote.text()) && h.signed() && next.signed())
                .findFirst()
                .map(h -> new Equivocation(next.vkey, h.vote.note(), vote.note()));
        keep(next);
        return lie;
    }

    private Deque<Heard> of(VerificationKey vkey) {
        return heard.computeIfAbsent(vkey, v -> new ArrayDeque<>());
    }

    private void keep(Heard next) {
        Deque<Heard> kept = of(next.vkey);
        kept.addLast(next);
        if (kept.size() > KEPT_OF_EACH) {
            kept.removeFirst();
        }
    }

    private static boolean contradict(CheckpointText one, CheckpointText other) {
        return one.size() == other.size()
                && !one.root().equals(other.root())
                && one.origin().equals(other.origin());
    }

    /** Whether this validator has sent a vote for this text. The signature is not verified. */
    public boolean claims(VerificationKey vkey, CheckpointText text) {
        for (Heard kept : of(vkey)) {
            if (kept.vote.text().equals(text)) {
                return true;
            }
        }
        return false;
    }

    /** The certificate for this text, once a quorum of the set has signed it: just a quorum of lines, in the set's order. */
    public Optional<CheckpointCertificate> certificate(ValidatorSet set, CheckpointText text) {
        int quorum = set.quorum();
        List<Heard> claims = claimsOf(set, text);
        if (claims.size() < quorum) {
            return Optional.empty();
        }
        Map<VerificationKey, NoteSignatureLine> lines = validLines(claims, quorum);
        if (lines.size() < quorum) {
            return Optional.empty();
        }
        return Optional.of(new CheckpointCertificate(
                text,
                set.validators().stream()
                        .filter(lines::containsKey)
                        .map(lines::get)
                        .toList()));
    }

    private List<Heard> claimsOf(ValidatorSet set, CheckpointText text) {
        List<Heard> claims = new ArrayList<>();
        for (VerificationKey vkey : set.validators()) {
            for (Heard claim : of(vkey)) {
                if (claim.vote.text().equals(text)) {
                    claims.add(claim);
                }
            }
        }
        return claims;
    }

    /** Verifies only as many votes as the quorum needs, and forgets those that are not valid. */
    private Map<VerificationKey, NoteSignatureLine> validLines(List<Heard> claims, int quorum) {
        Map<VerificationKey, NoteSignatureLine> lines = new HashMap<>();
        for (Heard claim : claims) {
            if (claim.verified) {
                lines.put(claim.vkey, claim.vote.line());
            }
        }
        for (Heard claim : claims) {
            boolean needed = lines.size() < quorum && !lines.containsKey(claim.vkey);
            if (needed && claim.signed()) {
                lines.put(claim.vkey, claim.vote.line());
            } else if (needed) {
                of(claim.vkey).remove(claim);
            }
        }
        return lines;
    }
}
