package com.jitrace.chain.gateway;

import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.signing.PublicKey;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that every gateway must pass. */
public abstract class GatewayContract extends GatewayTrial {
    @Test
    protected void batchesBecomeFinalInTheOrderOfTheirAuthor() throws Exception {
        begin();
        List<CertifiedBlock> blocks = gateway.blocks(1, 100);
        List<String> types = new ArrayList<>();
        long next = 0;
        for (CertifiedBlock block : blocks) {
            assertThat(block.firstIndex()).isEqualTo(next);
            next += block.leaves().size();
            block.batches().forEach(b -> b.statements().forEach(s -> types.add(s.type())));
        }
        assertThat(types)
                .containsExactly(
                        "party", "party", "licence", "product", "issue", "release", "authorise", "ship", "receive");
        assertThat(gateway.head().size()).isEqualTo(next);
        assertThat(gateway.blocks(gateway.head().height() + 1, 5)).isEmpty();
        assertThat(gateway.blocks(2, 1)).hasSize(1);
    }

    @Test
    void everyBlockIsCertifiedOverTheWholeLog() throws Exception {
        begin();
        List<Hash> leaves = new ArrayList<>();
        for (CertifiedBlock block : gateway.blocks(1, 100)) {
            block.leaves().forEach(leaf -> leaves.add(MerkleLogTree.leafHash(leaf)));
            CheckpointCertificate certificate =
                    CheckpointCertificate.parse(block.certificate()).orElseThrow();
            assertThat(certificate.certifiedBy(gateway.genesis().validatorSet()))
                    .isTrue();
            assertThat(certificate.checkpoint().size()).isEqualTo(leaves.size());
            assertThat(certificate.checkpoint().root()).isEqualTo(MerkleLogTree.rootOfHashes(leaves));
        }
    }

    @Test
    void aRetryGetsTheFirstReceiptAndOnePlace() throws Exception {
        SignedBatch batch = batch("brand", approved(party("brand")));
        BatchReceipt first = accepted(batch);
        assertThat(accepted(batch)).isEqualTo(first);
        BatchOutcome.Final place = (BatchOutcome.Final) settled(batch.batchId());
        assertThat(accepted(batch)).isEqualTo(first);
        assertThat(settled(batch.batchId())).isEqualTo(place);
        String vkey = first.node();
        PublicKey node = com.jitrace.chain.checkpoint.VerificationKey.parse(vkey)
                .orElseThrow()
                .key();
        byte[] signed = DomainSeparationTag.RECEIPT.before(
                BatchReceipt.unsigned(first.batchId(), vkey, first.notAfter(), first.received()));
        assertThat(node.verifies(signed, java.util.Base64.getDecoder().decode(first.sig())))
                .isTrue();
    }

    @Test
    void aBatchNobodySentIsUnknown() {
        assertThat(gateway.outcome("0".repeat(64))).isInstanceOf(BatchOutcome.Unknown.class);
        assertThat(gateway.outcome("nonsense")).isInstanceOf(BatchOutcome.Unknown.class);
    }

    @Test
    void aForgedSignatureIsRefused() throws Exception {
        begin();
        SignedBatch forged = batch("shop", key("thief"), new SellStatement(items(0, 0), AT_SHOP));
        assertThat(refused(forged).reason()).isEqualTo(RefusalReason.SIGNATURE);
        assertThat(gateway.outcome(forged.batchId())).isInstanceOf(BatchOutcome.Unknown.class);
    }

    @Test
    void anUnauthorisedSaleIsRefused() throws Exception {
        begin();
        accepted(batch("carrier", approved(party("carrier"))));
        assertThat(refused(batch("carrier", new SellStatement(items(0, 0), AT_SHOP)))
                        .reason())
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        EventDetails unnamed = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));
        BatchRefusal refusal = refused(batch("shop", new SellStatement(items(0, 0), unnamed)));
        assertThat(refusal.reason()).isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(refusal.entry()).isZero();
        assertThat(refused(batch("shop", new SellStatement(items(10, 10), AT_SHOP)))
                        .reason())
                .isEqualTo(RefusalReason.CUSTODY);
        allowed("shop", new SellStatement(items(0, 0), AT_SHOP));
    }

    @Test
    void moreCodesThanLicensedAreRefused() throws Exception {
        begin();
        assertThat(refused(batch("brand", World.issue("AAAAA", 21))).reason())
                .isEqualTo(RefusalReason.LICENCE_EXCEEDED);
        allowed("brand", World.issue("AAAAA", 20));
        assertThat(refused(batch("brand", World.issue("BBBBB", 1))).reason()).isEqualTo(RefusalReason.LICENCE_EXCEEDED);
    }

    @Test
    void aRefusedBatchIsRefusedAgainWithTheSameReason() throws Exception {
        begin();
        SignedBatch batch = batch("brand", World.issue(REF, 1));
        BatchRefusal first = refused(batch);
        assertThat(first.reason()).isEqualTo(RefusalReason.EXISTS);
        assertThat(refused(batch)).isEqualTo(first);
    }

    @Test
    void everyPublishedLeafIsProven() throws Exception {
        begin();
        StateProof now = awaitState("party." + SHOP);
        CheckpointCertificate certificate =
                CheckpointCertificate.parse(now.blockProof().checkpoint()).orElseThrow();
        long size = certificate.checkpoint().size();
        for (long index = 0; index < size; index++) {
            EntryProof proof = gateway.proof(index).orElseThrow();
            CheckpointCertificate own =
                    CheckpointCertificate.parse(proof.checkpoint()).orElseThrow();
            assertThat(MerkleLogTree.includes(
                            own.checkpoint().root(),
                            own.checkpoint().size(),
                            index,
                            MerkleLogTree.leafHash(proof.leaf()),
                            proof.path()))
                    .isTrue();
        }
        assertThat(gateway.proof(Long.MAX_VALUE / 4)).isEmpty();
        assertThat(gateway.proof(-1)).isEmpty();
    }

    /** Polls, because the published checkpoint may be a second old. */
    private StateProof awaitState(String key) throws InterruptedException {
        long end = System.nanoTime() + WAIT_MILLIS_MAX * 1_000_000;
        StateProof proof = gateway.state(key);
        while (System.nanoTime() < end && proof.value().isEmpty()) {
            gateway.awaitBlockAfter(gateway.head().height(), 50);
            proof = gateway.state(key);
        }
        return proof;
    }

    @Test
    void valuesAbsencesAndItemsAreProven() throws Exception {
        begin();
        Hash root = verified(awaitState("auth." + World.AUTH_SHOP));
        assertThat(root.isZero()).isFalse();
        verified(gateway.state("party." + id("nobody")));
        StateProof item = awaitState("item/" + REF + "/5");
        verified(item);
        StateProof.ItemPath path = item.item().orElseThrow();
        CanonicalJson batch = item.value().orElseThrow();
        CanonicalJson value = path.value().orElseThrow();
        assertThat(ItemMerkleTree.shows(
                        Hash.hex(batch.text("items")),
                        (int) batch.whole("count"),
                        5,
                        new ItemMerkleTree.Path(value.toString(), path.path())))
                .isTrue();
        assertThat(gateway.state("item/" + REF + "/100").item()).isEmpty();
        assertThat(gateway.state("item/ZZZZZ/0").value()).isEmpty();
    }

    /** Verifies value → state root → block leaf → log root → signatures, and returns the state root. */
    private Hash verified(StateProof proof) {
        CheckpointCertificate certificate =
                CheckpointCertificate.parse(proof.blockProof().checkpoint()).orElseThrow();
        assertThat(certificate.certifiedBy(gateway.genesis().validatorSet())).isTrue();
        assertThat(proof.blockProof().index())
                .isEqualTo(certificate.checkpoint().size() - 1);
        assertThat(MerkleLogTree.includes(
                        certificate.checkpoint().root(),
                        certificate.checkpoint().size(),
                        proof.blockProof().index(),
                        MerkleLogTree.leafHash(proof.blockProof().leaf()),
                        proof.blockProof().path()))
                .isTrue();
        Hash root = Hash.hex(BlockHeader.parse(proof.blockProof().leaf()).state());
        Hash key = StateOverlay.path(proof.key());
        Optional<Hash> value = proof.value().map(StateOverlay::valueHash);
        Optional<StateMerkleTree.Leaf> end = value.map(v -> new StateMerkleTree.Leaf(key, v))
                .or(() -> proof.terminal().map(t -> new StateMerkleTree.Leaf(t.path(), t.valueHash())));
        assertThat(StateMerkleTree.shows(root, key, value, new StateMerkleTree.Path(proof.path(), end)))
                .isTrue();
        return root;
    }

    @Test
    void aMistakeIsTakenBackByWhoMadeIt() throws Exception {
        begin();
        allowed("brand", World.auth(id("may correct"), SHOP, AuthorisableAct.CORRECT));
        SignedBatch sale = batch("shop", new SellStatement(items(0, 0), AT_SHOP));
        accepted(sale);
        assertThat(settled(sale.batchId())).isInstanceOf(BatchOutcome.Final.class);
        ChainEntryReference entry = new ChainEntryReference(sale.batchId(), 0);
        EventDetails allowed = EventDetails.none().withAuth(id("may correct"));
        allowed("shop", new CorrectStatement(items(0, 0), entry, allowed));
        allowed("shop", new SellStatement(items(0, 0), AT_SHOP));
    }

    @Test
    void waitingForABlockEndsWhenThereIsNone() throws InterruptedException {
        assertThat(gateway.awaitBlockAfter(gateway.head().height() + 1000, 5)).isFalse();
    }
}
