package com.jitrace.chain.cli;

import static com.jitrace.chain.ledger.World.approved;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static com.jitrace.chain.ledger.World.publicKey;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The validator set of a chain changes: from the second block after the change on, the new set must sign. */
class ChangedSetTest {
    private final World world = new World();
    private final List<ChainSource.Claim> claims = new ArrayList<>();
    private final MemoryState state = new MemoryState();
    private ChainTip tip = ChainTip.before(world.genesis);

    @BeforeEach
    void begin() {
        StateOverlay start = new StateOverlay(state.state());
        Ledger.begin(start, world.genesis);
        start.seal();
        state.begin(tip, start);
    }

    /** Adds a block that these validators sign. */
    private void block(List<String> signers, SignedBatch... batches) {
        ActiveValidators inForce = Ledger.inForce(state.state(), tip.height() + 1);
        BlockBuilder draft = new BlockBuilder(world.ledger, tip, state.state(), world.time++);
        for (SignedBatch batch : batches) {
            draft.add(((ParsedBatch.Opened) ParsedBatch.open(batch, world.genesis.chainId())).batch());
        }
        ExecutedBlock block = draft.close(0, "v1", inForce.set().hash().hex());
        CheckpointText text = block.tip().checkpoint(world.genesis.origin());
        CheckpointCertificate certificate = new CheckpointCertificate(
                text,
                signers.stream()
                        .map(name ->
                                NoteSignatureLine.sign(text.text(), name, key(name.equals("v1") ? "validator" : name)))
                        .toList());
        claims.add(new ChainSource.Claim(block.body(), certificate.note()));
        state.commit(block);
        tip = block.tip();
    }

    private ChainVerification.Result verified() throws IOException {
        try (VerificationWorkFolder workplace = VerificationWorkFolder.temporary()) {
            return new ChainVerification(new Claims(), workplace, VerificationProgress.silent()).run();
        }
    }

    private final class Claims implements ChainSource {
        @Override
        public Genesis genesis() {
            return world.genesis;
        }

        @Override
        public List<Claim> blocks(long fromHeight) {
            return claims.subList((int) fromHeight - 1, claims.size());
        }

        @Override
        public Optional<String> checkpoint() {
            return Optional.of(claims.get(1).certificate());
        }

        @Override
        public Optional<String> wrongBeside(ChainTip end, StateStore replayed, VerificationProgress progress) {
            return Optional.empty();
        }
    }

    private void changedInBlockTwo() {
        List<String> alone = List.of("v1");
        block(alone, world.batch("brand", approved(party("brand"))));
        String added = new VerificationKey("v2", publicKey("v2")).text();
        block(
                alone,
                world.batch(
                        "brand",
                        approved(new ValidatorChangeStatement(List.of(), Optional.of(added), Optional.empty(), 1))));
        block(alone);
    }

    @Test
    void blocksAreCertifiedByTheSetInForceAtTheirHeight() throws IOException {
        changedInBlockTwo();
        block(List.of("v1", "v2"));
        block(List.of("v1", "v2"));
        assertThat(verified()).isInstanceOf(ChainVerification.Sound.class);
    }

    @Test
    void theOldSetIsNoQuorumOfTheNew() throws IOException {
        changedInBlockTwo();
        block(List.of("v1"));
        assertThat(verified())
                .isEqualTo(new ChainVerification.Corrupt("block 4: its certificate is not valid for its content"));
    }
}
