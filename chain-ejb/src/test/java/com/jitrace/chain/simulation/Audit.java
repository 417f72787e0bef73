package com.jitrace.chain.simulation;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchHeader;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.StateMerkleTree;
import com.jitrace.chain.node.BlockStore;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.signing.SignedBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads a chain from its genesis, checks the guarantees without the product's code, and compares with an independent replay. A batch counts as
 * signed if its bytes are the ones that an honest client signed.
 */
final class Audit {
    private final Genesis genesis;
    private final ValidatorSet set;
    private final Clients clients;
    private final MemoryState replay = new MemoryState();
    private final BlockValidation succession;
    private final List<byte[]> leaves = new ArrayList<>();
    private final List<Hash> hashes = new ArrayList<>();
    private final Set<String> batchIds = new HashSet<>();
    private final Map<String, Long> nonces = new HashMap<>();
    private final Map<String, Long> granted = new HashMap<>();
    private final Map<String, Long> issued = new HashMap<>();
    private ChainTip tip;

    Audit(Genesis genesis, Clients clients) {
        this.genesis = genesis;
        this.set = genesis.validatorSet();
        this.clients = clients;
        this.succession = new BlockValidation(new Ledger((batch, key) -> true), genesis.chainId());
        this.tip = ChainTip.before(genesis);
    }

    void check(BlockStore blocks, LedgerState nodes) throws IOException {
        StateOverlay start = new StateOverlay(replay.state());
        Ledger.begin(start, genesis);
        start.seal();
        replay.begin(tip, start);
        for (long height = 1; height <= blocks.certified(); height++) {
            block(height, blocks.body(height), blocks.certificate(height));
        }
        BrokenPromise.unless(
                StateMerkleTree.root(nodes).equals(StateMerkleTree.root(replay.state())),
                Promise.C8,
                "the node's state is not what a replay gives at height " + tip.height());
        for (Map.Entry<String, BatchOutcome.Final> told : clients.finals().entrySet()) {
            acknowledged(told.getKey(), told.getValue());
        }
    }

    private void acknowledged(String batchId, BatchOutcome.Final place) {
        byte[] leaf = clients.sent().get(batchId).batch().leaf();
        int at = (int) place.firstIndex();
        BrokenPromise.unless(
                place.height() <= tip.height() && at < leaves.size() && Arrays.equals(leaves.get(at), leaf),
                Promise.C4,
                batchId + " was acknowledged at " + place + " and is not there");
    }

    private void block(long height, byte[] body, String note) {
        List<byte[]> block = BlockBody.decode(body);
        BlockHeader header = BlockHeader.parse(block.get(block.size() - 1));
        String at = "height " + height + ": ";
        BrokenPromise.unless(
                header.height() == height && header.prev().equals(tip.blockHash()), Promise.C3, at + "wrong parent");
        BrokenPromise.unless(header.time() > tip.time(), Promise.C3, at + "time goes back");
        BrokenPromise.unless(
                header.epoch() == genesis.epoch()
                        && set.named(header.proposer()).isPresent(),
                Promise.C2,
                at + "proposed by " + header.proposer() + " in epoch " + header.epoch());
        CertifiedBlock read = new CertifiedBlock(height, header.time(), leaves.size(), block, note);
        batches(at, header.time(), read);
        leaves.addAll(block);
        block.forEach(leaf -> hashes.add(MerkleLogTree.leafHash(leaf)));
        certificate(at, note);
        BlockValidation.Result result = succession.judge(tip, replay.state(), body);
        if (result instanceof BlockValidation.Invalid invalid) {
            boolean root = invalid.why().startsWith("its leaf says");
            throw new BrokenPromise(root ? Promise.C8 : Promise.C2, at + invalid.why());
        }
        ExecutedBlock executed = ((BlockValidation.Valid) result).block();
        replay.commit(executed);
        tip = executed.tip();
    }

    private void certificate(String at, String note) {
        CheckpointCertificate certificate = CheckpointCertificate.parse(note)
                .orElseThrow(() -> new BrokenPromise(Promise.C3, at + "no certificate: " + note));
        BrokenPromise.unless(
                certificate.checkpoint().size() == hashes.size()
                        && certificate.checkpoint().root().equals(MerkleLogTree.rootOfHashes(hashes)),
                Promise.C3,
                at + "the certificate's root is not that of the leaves");
        BrokenPromise.unless(certificate.certifiedBy(set), Promise.C3, at + "no quorum");
    }

    private void batches(String at, long time, CertifiedBlock block) {
        List<byte[]> content = block.leaves();
        for (CertifiedBlock.Batch batch : block.batches()) {
            int leaf = (int) (batch.firstIndex() - block.firstIndex());
            BatchHeader header = BatchHeader.parse(content.get(leaf));
            SignedBatch source =
                    new SignedBatch(content.get(leaf), content.subList(leaf + 1, leaf + 1 + header.count()));
            BrokenPromise.unless(batchIds.add(batch.batchId()), Promise.C5, at + batch.batchId() + " has two places");
            BrokenPromise.unless(
                    time <= header.notAfter() && header.notAfter() <= time + ChainLimits.BATCH_TTL_MILLIS_MAX,
                    Promise.C2,
                    at + batch.batchId() + " is out of time");
            Long before = nonces.put(header.author() + header.nonce(), header.notAfter());
            BrokenPromise.unless(
                    before == null || before < time, Promise.C2, at + "nonce " + header.nonce() + " again");
            Clients.Sent sent = clients.sent().get(batch.batchId());
            BrokenPromise.unless(
                    sent != null && !sent.never() && sent.batch().equals(source),
                    Promise.C2,
                    at + batch.batchId() + " was never sent, or is against every rule");
            batch.statements().forEach(s -> codes(at, s));
        }
    }

    private void codes(String at, Statement statement) {
        if (statement instanceof CodeLicenceStatement licence) {
            granted.put(licence.licence(), licence.granted());
        } else if (statement instanceof IssueCodesStatement issue) {
            long sum = issued.merge(issue.licence(), (long) issue.count(), Long::sum);
            BrokenPromise.unless(
                    sum <= granted.getOrDefault(issue.licence(), 0L),
                    Promise.C14,
                    at + sum + " codes of " + granted.get(issue.licence()));
        }
    }
}
