package com.jitrace.chain.node;

import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that every state store must pass. */
public abstract class StateStoreContract {
    private static final long TTL_MILLIS = 1_000;

    private final Genesis genesis = new Genesis(
            0,
            "state.test/jitrace",
            List.of(new Genesis.Operator("op1", World.publicKey("operator"))),
            1,
            new ValidatorSet(List.of(new VerificationKey("v1", World.publicKey("vote")))));
    private final Ledger ledger = new Ledger(ParsedBatch::signedBy);
    private final List<Hash> leaves = new ArrayList<>();
    private StateStore store = new MemoryState();
    private long time = World.START;
    private int nonces;

    /** Opens the store. Further calls in the same test return the same state if the store is persistent. */
    protected abstract StateStore open() throws Exception;

    protected abstract boolean lasting();

    @BeforeEach
    void start() throws Exception {
        store = open();
    }

    @AfterEach
    void end() {
        store.close();
    }

    private void reopen() throws Exception {
        if (lasting()) {
            store.close();
            store = open();
        }
    }

    private void begin() {
        StateOverlay overlay = new StateOverlay(store.state());
        Ledger.begin(overlay, genesis);
        overlay.seal();
        store.begin(ChainTip.before(genesis), overlay);
    }

    private SignedBatch batch(Statement... statements) {
        return new BatchSigner(genesis.chainId(), id("brand"), id("brand key"), key("brand"))
                .sign(id("nonce " + nonces++), time + TTL_MILLIS, List.of(statements));
    }

    private ExecutedBlock block(SignedBatch... batches) {
        BlockBuilder draft = new BlockBuilder(ledger, store.tip().orElseThrow(), store.state(), time);
        for (SignedBatch batch : batches) {
            ParsedBatch opened = ((ParsedBatch.Opened) ParsedBatch.open(batch, genesis.chainId())).batch();
            assertThat(draft.add(opened)).isInstanceOf(BlockBuilder.Added.class);
        }
        return draft.close(0, "v1", genesis.validatorSet().hash().hex());
    }

    private ExecutedBlock commit(SignedBatch... batches) {
        ExecutedBlock block = block(batches);
        store.commit(block);
        block.leaves().forEach(leaf -> leaves.add(MerkleLogTree.leafHash(leaf)));
        time++;
        return block;
    }

    private SignedBatch introduction() {
        return batch(World.approved(World.party("brand"), genesis.chainId()));
    }

    private SignedBatch issue(String ref) {
        return batch(World.issue(ref, 100));
    }

    private void commitFirstThings() {
        commit(introduction());
        commit(batch(World.approved(World.licence(1_000), genesis.chainId()), World.product()));
    }

    @Test
    void whatWasNeverBegunHasNoTip() {
        assertThat(store.tip()).isEmpty();
        assertThat(store.state().value("operators")).isEmpty();
        assertThat(store.batch("0".repeat(64))).isEmpty();
        assertThat(store.batch("no id")).isEmpty();
    }

    @Test
    void theGenesisIsThereBeforeTheFirstBlock() throws Exception {
        begin();
        reopen();
        assertThat(store.tip()).contains(ChainTip.before(genesis));
        assertThat(store.state().value("operators")).isPresent();
    }

    @Test
    void aBlockChangesEverythingAtOnceAndNothingBeforeItIsCommitted() throws Exception {
        begin();
        Hash before = StateMerkleTree.root(store.state());
        SignedBatch batch = introduction();
        ExecutedBlock block = block(batch);
        assertThat(store.tip()).contains(ChainTip.before(genesis));
        assertThat(store.state().value("party." + World.BRAND)).isEmpty();
        assertThat(StateMerkleTree.root(store.state())).isEqualTo(before);
        store.commit(block);
        reopen();
        assertThat(store.tip()).contains(block.tip());
        assertThat(store.state().value("party." + World.BRAND)).isPresent();
        assertThat(StateMerkleTree.root(store.state()).hex())
                .isEqualTo(block.header().state());
        assertThat(store.batch(batch.batchId()))
                .contains(new StateStore.BatchPlace(1, 0, block.header().time()));
    }

    @Test
    void aBatchIsFoundWhereItStands() throws Exception {
        begin();
        commitFirstThings();
        SignedBatch one = issue("AAAAA");
        SignedBatch two = issue("BBBBB");
        ExecutedBlock block = commit(one, two);
        reopen();
        assertThat(store.batch(two.batchId()))
                .contains(new StateStore.BatchPlace(
                        3, block.firstIndex() + 2, block.header().time()));
    }

    @Test
    void theTilesGiveTheRootOfEverySizeThatWasCertified() throws Exception {
        begin();
        commitFirstThings();
        for (int i = 0; i < 150; i++) {
            commit(batch(World.product()));
            if (i == 70) {
                reopen();
            }
        }
        long size = store.tip().orElseThrow().log().size();
        assertThat(size).isGreaterThan(MerkleTiles.WIDTH).isEqualTo(leaves.size());
        assertThat(MerkleTiles.root(store.tiles(), size)).isEqualTo(MerkleLogTree.rootOfHashes(leaves));
        assertThat(MerkleTiles.root(store.tiles(), 200)).isEqualTo(MerkleLogTree.rootOfHashes(leaves.subList(0, 200)));
    }

    @Test
    void aSnapshotStaysAsItIsWhileBlocksGoOn() {
        begin();
        commitFirstThings();
        commit(issue("AAAAA"));
        try (StateStore.Snapshot snapshot = store.snapshot()) {
            LedgerState then = snapshot.state();
            Hash root = StateMerkleTree.root(then);
            CanonicalJson licence = then.value("licence." + World.LICENCE).orElseThrow();
            commit(issue("BBBBB"));
            commit(batch(new ReleaseStatement(
                    EventGoods.items("AAAAA", IndexRanges.of(0, 9)), Optional.empty(), EventDetails.none())));
            assertThat(StateMerkleTree.root(then)).isEqualTo(root);
            assertThat(then.value("licence." + World.LICENCE)).contains(licence);
            assertThat(then.value("batch.BBBBB")).isEmpty();
            assertThat(then.item("AAAAA", 100, 0).text("s")).isEqualTo("issued");
            assertThat(store.state().item("AAAAA", 100, 0).text("s")).isEqualTo("released");
            assertThat(StateMerkleTree.root(store.state())).isNotEqualTo(root);
        }
    }

    @Test
    void aNonceIsRememberedUntilItsNotAfterHasPassed() throws Exception {
        begin();
        commit(introduction());
        String nonce = id("nonce 0");
        long notAfter = World.START + TTL_MILLIS;
        time = notAfter;
        commit();
        reopen();
        assertThat(store.state().nonce(World.BRAND, nonce)).contains(notAfter);
        time = notAfter + 1;
        commit();
        reopen();
        assertThat(store.state().nonce(World.BRAND, nonce)).isEmpty();
    }

    @Test
    void aClearedStoreIsEmptyAndCanBeginAgain() throws Exception {
        begin();
        SignedBatch batch = introduction();
        commit(batch);
        store.clear();
        reopen();
        assertThat(store.tip()).isEmpty();
        assertThat(store.state().value("party." + World.BRAND)).isEmpty();
        assertThat(store.state().nonce(World.BRAND, id("nonce 0"))).isEmpty();
        assertThat(store.batch(batch.batchId())).isEmpty();
        begin();
        assertThat(StateMerkleTree.root(store.state()).isZero()).isFalse();
        commit(batch);
        assertThat(store.batch(batch.batchId())).isPresent();
    }
}
