package com.jitrace.chain.simulation.council;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.validator.Vote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A Byzantine validator with a real key and a real node. As a leader it sends followers different blocks; it signs contradicting blocks, withholds
 * and repeats messages, forges certificates, and sends wrong blocks to nodes that catch up.
 */
final class Liar {
    private static final int REMEMBERED_MAX = 20;

    private final Member self;
    private final RandomGenerator chance;
    private final Map<String, Vote> votes = new HashMap<>();
    private final List<PeerMessage> old = new ArrayList<>();
    private boolean silent;

    Liar(Member self) {
        this.self = self;
        this.chance = self.shared.chance();
    }

    /** Stops sending messages. */
    void fallSilent() {
        silent = true;
    }

    /** Acts as the leader: proposes the same body to all, different valid bodies, an invalid one, or nothing. */
    void propose(byte[] body) {
        Optional<ExecutedBlock> one = variant(1);
        Optional<ExecutedBlock> other = variant(7);
        switch (chance.nextInt(6)) {
            case 0 -> self.log().add(body);
            case 1, 2 -> {
                if (one.isPresent() && other.isPresent()) {
                    split(one.get(), other.get());
                }
            }
            case 3 -> self.log().add(bent(body));
            case 4 -> self.log().add(body, Map.of(peer(), bent(body)));
            default -> {
                // proposes nothing
            }
        }
    }

    private String peer() {
        List<String> names = self.names();
        return names.get(chance.nextInt(names.size()));
    }

    private void split(ExecutedBlock one, ExecutedBlock other) {
        Map<String, byte[]> bodies = new HashMap<>();
        for (String name : self.names()) {
            ExecutedBlock its = chance.nextBoolean() ? one : other;
            bodies.put(name, its.body());
            self.shared.wires().post(self.name, name, Deceit.received(self.term(), its.body()));
            votes.put(name, vote(its.tip().checkpoint(self.shared.genesis().origin())));
        }
        self.log().add(one.body(), bodies);
    }

    private Vote vote(CheckpointText text) {
        return new Vote(text, NoteSignatureLine.sign(text.text(), self.name, voteKey()));
    }

    /** A valid empty block above this node's tip. */
    Optional<ExecutedBlock> variant(long later) {
        return self.state.tip().map(tip -> {
            long time = Math.max(self.millis(), tip.time() + 1) + later;
            Ledger credulous = new Ledger((batch, key) -> true, self.epochs());
            ActiveValidators named = credulous.named(self.state.state(), tip.height() + 1);
            return new BlockBuilder(credulous, tip, self.state.state(), time)
                    .close(named.epoch(), self.name, named.set().hash().hex());
        });
    }

    /** The vote key for the epoch that this validator knows. */
    SecretKey voteKey() {
        return self.epoch() == 0 ? Member.key(self.name) : Member.epochKey(self.name, self.epoch());
    }

    private byte[] bent(byte[] body) {
        List<byte[]> leaves = new ArrayList<>(BlockBody.decode(body));
        int last = leaves.size() - 1;
        BlockHeader h = BlockHeader.parse(leaves.get(last));
        leaves.set(
                last,
                new BlockHeader(
                                h.batches(),
                                h.entries(),
                                h.epoch(),
                                h.height() + chance.nextInt(3),
                                chance.nextBoolean() ? h.prev() : World.hash("stale parent"),
                                h.proposer(),
                                h.set(),
                                World.hash("lie"),
                                h.time() + chance.nextInt(3))
                        .leaf());
        return BlockBody.encode(leaves);
    }

    /** The message to send instead of the true one, if any. */
    Optional<PeerMessage> twisted(String to, PeerMessage message) {
        if (silent) {
            return Optional.empty();
        }
        if (old.size() < REMEMBERED_MAX) {
            old.add(message);
        }
        int mood = chance.nextInt(10);
        if (mood == 0) {
            return Optional.empty();
        } else if (mood == 1) {
            return Optional.of(old.get(chance.nextInt(old.size())));
        } else if (message instanceof PeerMessage.Standing standing) {
            return Optional.of(standing(to, standing));
        } else if (message instanceof PeerMessage.Blocks blocks) {
            return Optional.of(blocks(blocks));
        }
        return Optional.of(message);
    }

    private PeerMessage standing(String to, PeerMessage.Standing truth) {
        Optional<String> vote =
                Optional.ofNullable(votes.get(to)).map(Vote::note).or(truth::vote);
        switch (chance.nextInt(8)) {
            case 0 -> vote = Optional.of(inventedVote());
            case 1 ->
                vote = vote.flatMap(Vote::parse)
                        .map(v -> inAnothersName(v.text()).note());
            case 2 -> {
                return new PeerMessage.Standing(
                        truth.height() + chance.nextInt(50),
                        Optional.of(ofNothing()),
                        truth.clock() + chance.nextInt(90_000),
                        vote,
                        truth.asks(),
                        truth.answers());
            }
            case 3 ->
                vote = vote.flatMap(Vote::parse)
                        .map(v -> withAnotherKey(v.text()).note());
            default -> {
                // sends the vote that was made for this peer
            }
        }
        return new PeerMessage.Standing(
                truth.height(), truth.certificate(), truth.clock(), vote, truth.asks(), truth.answers());
    }

    private Vote withAnotherKey(CheckpointText text) {
        return new Vote(text, NoteSignatureLine.sign(text.text(), self.name, Member.key("nobody")));
    }

    private Vote inAnothersName(CheckpointText text) {
        return new Vote(text, NoteSignatureLine.sign(text.text(), peer(), voteKey()));
    }

    /** A certificate for a block that does not exist, with a signature line for every validator. */
    private String ofNothing() {
        CheckpointText text = invented();
        return new CheckpointCertificate(
                        text,
                        self.shared.genesis().validators().stream()
                                .map(v -> NoteSignatureLine.sign(text.text(), v.name(), voteKey()))
                                .toList())
                .note();
    }

    String inventedVote() {
        return vote(invented()).note();
    }

    private CheckpointText invented() {
        long size = self.state.tip().map(ChainTip::log).map(log -> log.size()).orElse(0L) + 1 + chance.nextInt(3);
        return new CheckpointText(
                self.shared.genesis().origin(), size, Hash.hex(World.hash("root " + chance.nextInt(3))));
    }

    private PeerMessage blocks(PeerMessage.Blocks truth) {
        List<PeerMessage.Certified> blocks = new ArrayList<>();
        truth.blocks().forEach(b -> blocks.add(chance.nextInt(3) == 0 ? forged(b) : b));
        Optional<byte[]> waiting =
                chance.nextInt(3) == 0 ? variant(chance.nextInt(90)).map(ExecutedBlock::body) : truth.waiting();
        return new PeerMessage.Blocks(blocks, waiting);
    }

    /** An invalid certificate: with too few lines, with a repeated line, or for another block. */
    private PeerMessage.Certified forged(PeerMessage.Certified truth) {
        ValidatorSet set = self.shared.genesis().validatorSet();
        Optional<CheckpointCertificate> certificate = CheckpointCertificate.parse(truth.note());
        if (certificate.isEmpty()) {
            return truth;
        }
        CheckpointText text = certificate.get().checkpoint();
        List<NoteSignatureLine> lines = new ArrayList<>();
        switch (chance.nextInt(4)) {
            case 0 ->
                lines.addAll(certificate
                        .get()
                        .lines()
                        .subList(
                                0,
                                Math.min(set.quorum(), certificate.get().lines().size()) - 1));
            case 1 -> {
                for (int i = 0; i < set.quorum(); i++) {
                    lines.add(NoteSignatureLine.sign(text.text(), self.name, voteKey()));
                }
            }
            case 2 -> {
                // a valid certificate, but for another block
                return new PeerMessage.Certified(
                        variant(5).map(ExecutedBlock::body).orElse(truth.body()), truth.note());
            }
            default -> {
                Optional<ExecutedBlock> own = variant(3);
                if (own.isPresent()) {
                    CheckpointText other =
                            own.get().tip().checkpoint(self.shared.genesis().origin());
                    set.validators().forEach(v -> lines.add(NoteSignatureLine.sign(other.text(), v.name(), voteKey())));
                    return new PeerMessage.Certified(own.get().body(), new CheckpointCertificate(other, lines).note());
                }
            }
        }
        return new PeerMessage.Certified(truth.body(), new CheckpointCertificate(text, lines).note());
    }
}
