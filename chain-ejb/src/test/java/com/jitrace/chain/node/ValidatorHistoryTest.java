package com.jitrace.chain.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.epoch.CertifiedValidatorChange;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A chain whose first validator is replaced: a reader with the genesis alone finds to the last set, and to no other. */
class ValidatorHistoryTest {
    private final World world = new World();
    private final MemoryState state = new MemoryState();
    private final List<CertifiedBlock> blocks = new ArrayList<>();
    private final ValidatorHistory history = new ValidatorHistory(height -> blocks.get((int) height - 1), state::tiles);
    private ChainTip tip = ChainTip.before(world.genesis);
    private List<CertifiedValidatorChange> changes = List.of();

    @BeforeEach
    void twoComeAndTheFirstGoes() {
        StateOverlay start = new StateOverlay(state.state());
        Ledger.begin(start, world.genesis);
        start.seal();
        state.begin(tip, start);
        block(world.batch("brand", World.approved(World.party("brand"))));
        change(Optional.of(vkey("v2").text()), Optional.empty(), 1);
        assertThat(found()).hasSize(1);
        change(Optional.of(vkey("v3").text()), Optional.empty(), 2);
        change(Optional.empty(), Optional.of("v1"), 3);
        changes = found();
    }

    @Test
    void eachChangeLeadsToTheNextSet() {
        assertThat(sets(List.of(), changes)).containsExactly("[v1]", "[v1, v2]", "[v1, v2, v3]", "[v2, v3]");
        assertThat(found()).isEqualTo(changes);
    }

    @Test
    void nothingFollowsAChangeThatIsLeftOut() {
        assertThat(sets(List.of(), List.of(changes.get(0), changes.get(2)))).containsExactly("[v1]", "[v1, v2]");
    }

    @Test
    void aChangeNeedsTheQuorumOfTheSetBeforeIt() {
        CertifiedValidatorChange second = changes.get(1);
        CheckpointCertificate both =
                CheckpointCertificate.parse(second.checkpoint()).orElseThrow();
        String one = new CheckpointCertificate(both.checkpoint(), both.lines().subList(0, 1)).note();
        assertThat(sets(
                        List.of(),
                        List.of(changes.get(0), new CertifiedValidatorChange(second.entry(), second.block(), one))))
                .hasSize(2);
    }

    @Test
    void anEntryMustStandInTheVeryBlock() {
        CertifiedValidatorChange first = changes.get(0);
        CertifiedValidatorChange second = changes.get(1);
        CertifiedValidatorChange.Included invented = new CertifiedValidatorChange.Included(
                second.entry().index(),
                changes.get(2).entry().leaf(),
                second.entry().path());
        CertifiedValidatorChange.Included earlier = new CertifiedValidatorChange.Included(
                first.entry().index(),
                first.entry().leaf(),
                MerkleTiles.inclusion(
                        state.tiles(), first.entry().index(), second.block().index() + 1));
        for (CertifiedValidatorChange.Included entry : List.of(invented, earlier)) {
            assertThat(sets(
                            List.of(),
                            List.of(first, new CertifiedValidatorChange(entry, second.block(), second.checkpoint()))))
                    .hasSize(2);
        }
    }

    @Test
    void anEpochNeedsTheOperatorsOfThisChain() {
        String operator = world.genesis.operators().getFirst().name();
        EpochDocument ours = epoch(world.genesis.chainId());
        assertThat(sets(List.of(ours.signedBy(operator, World.key("operator"))), List.of()))
                .containsExactly("[v1]", "[v9]");
        List<EpochDocument> wrong = List.of(
                ours,
                ours.signedBy(operator, World.key("v9")),
                epoch("0".repeat(64)).signedBy(operator, World.key("operator")));
        assertThat(sets(wrong, List.of())).containsExactly("[v1]");
    }

    private static EpochDocument epoch(String chain) {
        return new EpochDocument(
                chain, 1, 1, chain, new ValidatorSet(List.of(vkey("v9"))), List.of(), Optional.empty(), List.of());
    }

    private List<String> sets(List<EpochDocument> epochs, List<CertifiedValidatorChange> steps) {
        return ValidatorSuccession.parse(new ValidatorSuccession(epochs, steps).canonical())
                .sets(world.genesis)
                .stream()
                .map(set -> set.validators().stream()
                        .map(VerificationKey::name)
                        .toList()
                        .toString())
                .toList();
    }

    private List<CertifiedValidatorChange> found() {
        return history.upTo(BlockHeader.parse(blocks.getLast().leaves().getLast()));
    }

    private static VerificationKey vkey(String name) {
        return new VerificationKey(name, World.publicKey(name));
    }

    /** The change, and the blocks until it counts. */
    private void change(Optional<String> add, Optional<String> remove, long seq) {
        block(world.batch("brand", World.approved(new ValidatorChangeStatement(List.of(), add, remove, seq))));
        block();
        block();
    }

    private void block(SignedBatch... batches) {
        ValidatorSet set = Ledger.inForce(state.state(), tip.height() + 1).set();
        BlockBuilder builder = new BlockBuilder(world.ledger, tip, state.state(), world.time++);
        for (SignedBatch batch : batches) {
            builder.add(((ParsedBatch.Opened) ParsedBatch.open(batch, world.genesis.chainId())).batch());
        }
        ExecutedBlock block =
                builder.close(0, set.validators().getFirst().name(), set.hash().hex());
        CheckpointText text = block.tip().checkpoint(world.genesis.origin());
        List<NoteSignatureLine> lines = set.validators().stream()
                .map(VerificationKey::name)
                .map(name ->
                        NoteSignatureLine.sign(text.text(), name, World.key(name.equals("v1") ? "validator" : name)))
                .toList();
        blocks.add(new CertifiedBlock(
                block.tip().height(),
                block.tip().time(),
                tip.log().size(),
                BlockBody.decode(block.body()),
                new CheckpointCertificate(text, lines).note()));
        state.commit(block);
        tip = block.tip();
    }
}
