package com.jitrace.chain.simulation.council;

import static com.jitrace.chain.simulation.PlantedBug.bug;

import com.jitrace.chain.simulation.PlantedBug;
import com.jitrace.chain.simulation.Promise;
import java.util.List;
import java.util.stream.Stream;

/** Mistakes that only show with several validators, and a replacement of Ed25519 that makes the simulation faster. */
final class CouncilBugs {
    private CouncilBugs() {}

    /** Replaces signatures by hashes. They could be forged, but the simulated validators never forge any. */
    static List<PlantedBug> stub() {
        return List.of(
                bug(
                        "stub: sign",
                        "signing/SecretKey.java",
                        "        Ed25519.sign(seed, 0, publicKey.raw(), 0, null, message, 0, message.length, signature, 0);\n",
                        "        byte[] h = com.jitrace.chain.merkle.Hash.over(publicKey.raw(), message).bytes();\n"
                                + "        System.arraycopy(h, 0, signature, 0, h.length);\n"
                                + "        System.arraycopy(h, 0, signature, h.length, h.length);\n"),
                bug(
                        "stub: verify",
                        "signing/PublicKey.java",
                        "        Optional<NativeSignatureVerifier> faster = NativeSignatureVerifier.ready();\n",
                        "        Optional<NativeSignatureVerifier> faster = Optional.empty();\n"
                                + "        if (faster.isEmpty()) return Arrays.equals(Arrays.copyOf(signature, 32),"
                                + " com.jitrace.chain.merkle.Hash.over(raw, message).bytes());\n"));
    }

    /** All mistakes for a chain with several validators. */
    static List<PlantedBug> all() {
        return Stream.concat(ofAgreement().stream(), ofShunning().stream()).toList();
    }

    private static List<PlantedBug> ofShunning() {
        return List.of(
                bug(
                        "a block is signed without comparing it",
                        "node/LeaderBlockCrossCheck.java",
                        "same >= set.quorum()",
                        "same >= 1",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "one complaint puts a leader out",
                        "node/ShunnedLeaders.java",
                        "against.size() <= set.faulty()",
                        "against.isEmpty()",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "one validator's word proves two blocks",
                        "node/FaultyLeaderDetector.java",
                        "differing > set.faulty()",
                        "differing > 0",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "the ordering is not told whom to shun",
                        "node/FaultyLeaderDetector.java",
                        "shun(barred)",
                        "shun(Set.of())",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "a waiting batch is not shown to the others",
                        "node/OldestBatchTimer.java",
                        "share(batch);",
                        "",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "any block excuses a leader",
                        "node/FaultyLeaderDetector.java",
                        "block.halfFull()",
                        "true",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "an invalid block is only skipped",
                        "node/BlockProposalVoteDecider.java",
                        "faults.failed(proposal.term(), LeaderFault.INVALID_BLOCK);",
                        "",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "a second block is only skipped",
                        "node/BlockProposalVoteDecider.java",
                        "faults.failed(proposal.term(), LeaderFault.TWO_BLOCKS);",
                        "",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "a former leader's block is waited for",
                        "node/BlockProposalVoteDecider.java",
                        "proposal.term() < parts.ordering().term()",
                        "false",
                        Promise.C7,
                        Promise.C9),
                bug(
                        "a shunned validator steers the new leader",
                        "node/PeerSync.java",
                        "leader.shuns(from) ? standing.withoutVote() : standing",
                        "standing",
                        Promise.C7,
                        Promise.C9));
    }

    private static List<PlantedBug> ofAgreement() {
        return List.of(
                bug(
                        "a quorum of 2f + 1",
                        "checkpoint/ValidatorSet.java",
                        "return (validators.size() + faulty() + 2) / 2;",
                        "return 2 * faulty() + 1;",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "a signer is counted twice",
                        "checkpoint/CheckpointCertificate.java",
                        "return signers(set).size() >= set.quorum();",
                        "return lines.stream().filter(l -> signers(set).contains(l.name())).count() >= set.quorum();",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "a vote is not verified",
                        "validator/VoteTracker.java",
                        "if (needed && claim.signed()) {",
                        "if (needed) {",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "one vote less makes a certificate",
                        "validator/VoteTracker.java",
                        "        int quorum = set.quorum();\n",
                        "        int quorum = set.quorum() - 1;\n",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "votes for any block count together",
                        "validator/VoteTracker.java",
                        "if (claim.vote.text().equals(text))",
                        "if (claim.vote.text().size() >= text.size())",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "a second vote at one height",
                        "node/BlockProposalVoteDecider.java",
                        "        } else if (!chain.isFree()) {\n",
                        "        } else if (!chain.isFree() && height == 0) {\n",
                        Promise.C1,
                        Promise.C2,
                        Promise.C6,
                        Promise.C12),
                bug(
                        "a vote is forgotten at a restart",
                        "node/BlockPipeline.java",
                        "if (haltReason.isEmpty() && blocks.height() > tip().height()) {",
                        "if (haltReason.isEmpty() && blocks.height() < 0) {",
                        Promise.C1,
                        Promise.C2,
                        Promise.C6,
                        Promise.C9,
                        Promise.C12),
                bug(
                        "the sync of a block is skipped",
                        "adapter/segment/FrameLog.java",
                        "        write(first, payload);\n        sync();\n",
                        "        write(first, payload);\n",
                        Promise.C4,
                        Promise.C12),
                bug(
                        "a vote leaves the watermark where it was",
                        "node/BlockPipeline.java",
                        "blocks.append(block.firstIndex(), body, mark)",
                        "blocks.append(block.firstIndex(), body)",
                        Promise.C6,
                        Promise.C12),
                bug(
                        "a block is shown with this node's vote alone",
                        "node/BlockPipeline.java",
                        "        count();\n        if (pending",
                        "        settle(block, new CheckpointCertificate(text, java.util.List.of(vote.line())));\n        if (pending",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "a certificate is not counted when catching up",
                        "node/CertifiedChain.java",
                        "equals(text(block.tip())) && counts(c)",
                        "equals(text(block.tip()))",
                        Promise.C1,
                        Promise.C3),
                bug(
                        "a certificate of another block is taken",
                        "node/CertifiedChain.java",
                        "c.checkpoint().equals(text(block.tip())) && counts(c)",
                        "counts(c)",
                        Promise.values()),
                bug(
                        "a block is replaced without writing down by what",
                        "adapter/segment/SegmentBlockStore.java",
                        "        replacementFile.write(replacement);\n",
                        "",
                        Promise.C12),
                bug(
                        "a certified block is put behind the one it replaces",
                        "node/BlockCatchUp.java",
                        "if (blocks.height() > chain.tip().height()) {\n            LOG",
                        "if (blocks.height() < 0) {\n            LOG",
                        Promise.C1,
                        Promise.C12),
                bug(
                        "a new leader does not take up what others voted for",
                        "node/BlockProposer.java",
                        "if (searches >= SEARCHES_MAX) {",
                        "if (searches >= 0) {",
                        Promise.C9),
                bug(
                        "a leader proposes only once",
                        "node/BlockProposer.java",
                        "return now - proposedAt >= AGAIN_MILLIS || now < proposedAt;",
                        "return false;",
                        Promise.C9),
                bug(
                        "who is behind does not ask",
                        "node/PeerSync.java",
                        "if (!ahead.isEmpty() && still && questions",
                        "if (ahead.size() > 9 && still && questions",
                        Promise.C4,
                        Promise.C9),
                bug(
                        "a vote is said only once",
                        "node/PeerSync.java",
                        "if (now - toldAt >= STANDING_MILLIS || now < toldAt) {",
                        "if (toldAt < 0) {",
                        Promise.C9),
                bug(
                        "a change of the validators counts one block too early",
                        "ledger/ValidatorSetState.java",
                        "BLOCKS_AHEAD = 2;",
                        "BLOCKS_AHEAD = 1;",
                        Promise.C3),
                bug(
                        "a change of the validators counts one block too late",
                        "ledger/ValidatorSetState.java",
                        "orElse(0L) > height;",
                        "orElse(0L) >= height;",
                        Promise.C3),
                bug(
                        "the old set's quorum is enough after the change",
                        "node/CertifiedChain.java",
                        "return voting().set();",
                        "return ledger.voting(store.state(), tip.height()).set();",
                        Promise.C6,
                        Promise.C3),
                bug(
                        "who votes is remembered over a change of the validators",
                        "node/CertifiedChain.java",
                        "voting.filter(v -> v.height() == next)",
                        "voting.filter(v -> v.height() > 0)",
                        Promise.C6,
                        Promise.C3,
                        Promise.C9),
                bug(
                        "a certificate of the first validators counts for ever",
                        "node/CertifiedChain.java",
                        "return certificate.certifiedBy(setInForce())\n",
                        "return certificate.certifiedBy(genesis.validatorSet())\n",
                        Promise.C3,
                        Promise.C4,
                        Promise.C9,
                        Promise.C12),
                bug(
                        "who is no validator any more votes on",
                        "node/NodeIdentity.java",
                        "return set.named(name)\n",
                        "return Optional.of(new VerificationKey(name, voteKeys.get(0).publicKey()))\n",
                        Promise.C6,
                        Promise.C3,
                        Promise.C9),
                bug(
                        "a vote is signed with the key that was there first",
                        "node/NodeIdentity.java",
                        "                        .filter(k -> k.publicKey().equals(v.key()))\n",
                        "",
                        Promise.C6,
                        Promise.C3,
                        Promise.C9),
                bug(
                        "a settlement forgets the f + 1 votes and frees the height",
                        "epoch/StuckBlockSettlement.java",
                        "                .filter(e -> e.getValue() > old.faulty())\n",
                        "                .filter(e -> e.getValue() > 9)\n",
                        Promise.C1,
                        Promise.C4,
                        Promise.C12),
                bug(
                        "who reported goes on in the old epoch",
                        "validator/SigningWatermark.java",
                        "Math.max(opens, at + 1)",
                        "opens",
                        Promise.C1,
                        Promise.C6,
                        Promise.C9,
                        Promise.C12),
                bug(
                        "an adopted block is voted for with the keys of the old epoch",
                        "node/CertifiedChain.java",
                        "return voting().set();",
                        "return ledger.named(store.state(), tip.height() + 1).set();",
                        Promise.C3,
                        Promise.C6,
                        Promise.C12),
                bug(
                        "the first block of an epoch leaves the old validators in force",
                        "ledger/Ledger.java",
                        "epochs.beginningAt(moment.height()).ifPresent(",
                        "epochs.beginningAt(-moment.height()).ifPresent(",
                        Promise.values()),
                bug(
                        "a block is called final before its certificate is durable",
                        "node/BlockPipeline.java",
                        "            blocks.sync();\n",
                        "            if (alone) throw new IOException();\n",
                        Promise.C4));
    }
}
