package com.jitrace.chain.node;

import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.node.peer.PeerStates;
import com.jitrace.chain.node.propose.PendingBatchPool;
import com.jitrace.chain.validator.Equivocation;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds the view that monitoring gets of the network, from what this node knows. */
final class NetworkStateBuilder {
    private static final System.Logger LOG = System.getLogger(NetworkStateBuilder.class.getName());

    /** Limits an answer that every client may request. */
    private static final int EVIDENCE_MAX = 32;

    private static final int REASON_CHARACTERS_MAX = 500;
    private static final Pattern FILE_PATH = Pattern.compile("(?<![^\\s\"'(:=])/[^\\s\"'),;:]+");

    private final Node.Parts parts;
    private final BlockPipeline chain;
    private final PendingBatchPool pool;
    private final PeerSync peers;
    private final CheckpointPublisher publication;
    private final FinalityLatency lags;

    NetworkStateBuilder(
            Node.Parts parts,
            BlockPipeline chain,
            PendingBatchPool pool,
            PeerSync peers,
            CheckpointPublisher publication,
            FinalityLatency lags) {
        this.parts = parts;
        this.chain = chain;
        this.pool = pool;
        this.peers = peers;
        this.publication = publication;
        this.lags = lags;
    }

    ChainNetworkStatus now(Optional<ChainStandstill> stalled, Collection<Equivocation> lies) {
        long now = parts.clock().millis();
        ChainTip tip = chain.tip();
        ValidatorSet set = chain.setInForce();
        Optional<Long> time = tip.height() == 0 ? Optional.empty() : Optional.of(tip.time());
        Optional<String> haltReason = chain.haltReason();
        return new ChainNetworkStatus(
                parts.genesis().chainId(),
                chain.epoch(),
                tip.height(),
                tip.log().size(),
                time,
                time.map(t -> Math.max(0, now - t)),
                lags.median(),
                publication
                        .checkpoint()
                        .map(p -> Math.max(0, now - BlockHeader.parse(p.leaf()).time())),
                parts.identity().name(),
                parts.identity().in(set),
                set.faulty(),
                set.quorum(),
                validators(set, tip, now),
                Ledger.validatorChanges(parts.state().state()),
                followers(set, now),
                stalled.or(() -> standstill(haltReason)),
                pool.fill(),
                disk(),
                haltReason.map(NetworkStateBuilder::withoutPaths),
                lies.stream().limit(EVIDENCE_MAX).map(this::evidence).toList(),
                peers.shunned().history(now));
    }

    private Optional<ChainStandstill> standstill(Optional<String> haltReason) {
        if (chain.alone()) {
            return haltReason.map(why -> new ChainStandstill.Halted(true));
        }
        // a node that only follows takes no part in the ordering, and cannot know its leader
        return !chain.member() || parts.ordering().leader().isPresent()
                ? Optional.empty()
                : Optional.of(new ChainStandstill.NobodyOrders());
    }

    private List<ChainNetworkStatus.Validator> validators(ValidatorSet set, ChainTip tip, long now) {
        Map<String, PeerStates.Heard> heard = peers.heard();
        return set.validators().stream()
                .map(v -> parts.identity().in(set)
                                && v.name().equals(parts.identity().name())
                        ? new ChainNetworkStatus.Validator(
                                v.name(),
                                v.keyHash(),
                                true,
                                true,
                                Optional.empty(),
                                Optional.of(tip.height()),
                                chain.signatures().state(v, now),
                                chain.signatures().signedTime(v.name()))
                        : other(v, Optional.ofNullable(heard.get(v.name())), now))
                .toList();
    }

    private List<ChainNetworkStatus.Follower> followers(ValidatorSet set, long now) {
        return peers.heard().entrySet().stream()
                .filter(peer -> set.named(peer.getKey()).isEmpty())
                .filter(peer -> now - peer.getValue().at() <= PeerStates.SILENCE_MILLIS_MAX)
                .map(peer -> new ChainNetworkStatus.Follower(
                        peer.getKey(), peer.getValue().standing().height()))
                .filter(peer -> peer.height() >= 0 && peer.height() <= ChainLimits.NUMBER_MAX)
                .toList();
    }

    private ChainNetworkStatus.Validator other(VerificationKey vkey, Optional<PeerStates.Heard> last, long now) {
        Optional<Long> ago = last.map(h -> Math.max(0, now - h.at()));
        return new ChainNetworkStatus.Validator(
                vkey.name(),
                vkey.keyHash(),
                false,
                ago.filter(a -> a <= PeerStates.SILENCE_MILLIS_MAX).isPresent(),
                ago,
                // A peer may send any number; do not pass on what cannot be a height.
                last.map(h -> h.standing().height()).filter(h -> h >= 0 && h <= ChainLimits.NUMBER_MAX),
                chain.signatures().state(vkey, now),
                chain.signatures().signedTime(vkey.name()));
    }

    private Optional<ChainNetworkStatus.Disk> disk() {
        try {
            return parts.blocks().disk();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "the disk does not say how full it is", e);
            return Optional.empty();
        }
    }

    private ChainNetworkStatus.Evidence evidence(Equivocation lie) {
        long size = CheckpointCertificate.parse(lie.first())
                .orElseThrow()
                .checkpoint()
                .size();
        return new ChainNetworkStatus.Evidence(
                lie.vkey().name(),
                lie.vkey().text(),
                size,
                lie.first(),
                lie.second(),
                Ledger.equivocated(parts.state().state(), lie.vkey()));
    }

    /** Removes file names from error texts, because every client can read them. */
    static String withoutPaths(String reason) {
        String clean = FILE_PATH.matcher(reason).replaceAll("(file)");
        return clean.length() > REASON_CHARACTERS_MAX ? clean.substring(0, REASON_CHARACTERS_MAX) : clean;
    }
}
