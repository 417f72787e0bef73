package com.jitrace.app.leaving;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes, with their proofs, the entries that an organisation signed and those that it was told of. */
record ProofExportWriter(
        Databases databases,
        DataExportQueries exportQueries,
        ItemHistoryQueries itemHistoryQueries,
        ChainGateway chain,
        OrganisationId organisation,
        ExportZip zip) {
    private static final int PAGE_ROWS_MAX = 1_000;
    private static final int WAITS_MAX = 120;
    private static final long WAIT_MILLIS = 250;

    void write() throws IOException, InterruptedException {
        zip.file("proofs/signed.jsonl");
        for (List<DataExportQueries.Batch> page = signed(0);
                !page.isEmpty();
                page = signed(page.getLast().row())) {
            for (DataExportQueries.Batch batch : page) {
                if (!(chain.outcome(batch.id()) instanceof BatchOutcome.Final place)) {
                    throw new IllegalStateException("this node's chain lacks the final batch " + batch.id());
                }
                // the batch's own leaf has the signature
                for (int i = batch.firstEntry() == 0 ? 0 : batch.firstEntry() + 1;
                        i <= batch.firstEntry() + batch.entries();
                        i++) {
                    prove(place.firstIndex() + i);
                }
            }
        }
        zip.file("proofs/told.jsonl");
        for (List<Long> page = told(0); !page.isEmpty(); page = told(page.getLast())) {
            for (long index : page) {
                prove(index);
            }
        }
        zip.file("proofs/genesis.json").write(chain.genesis().canonical());
        // last, so that it reaches the validators of each checkpoint above
        zip.file("proofs/succession.json").write(chain.succession().canonical());
    }

    private List<DataExportQueries.Batch> signed(long after) {
        return databases.inTransaction(organisation, () -> exportQueries.signedBatches(after, PAGE_ROWS_MAX));
    }

    private List<Long> told(long after) {
        return databases.inTransaction(organisation, () -> itemHistoryQueries.leavesAfter(after, PAGE_ROWS_MAX));
    }

    private void prove(long index) throws InterruptedException {
        zip.line(published(
                () -> {
                    zip.alive();
                    return chain.proof(index);
                },
                "the final entry " + index));
    }

    /** The newest entries wait for the next checkpoint. */
    static CanonicalJson published(Supplier<Optional<EntryProof>> asking, String what) throws InterruptedException {
        for (int waits = 0; waits < WAITS_MAX; waits++) {
            Optional<EntryProof> proof = asking.get();
            if (proof.isPresent()) {
                return CanonicalJson.EMPTY
                        .with("checkpoint", proof.get().checkpoint())
                        .with("inclusion", Hash.joined(proof.get().path()))
                        .with("index", proof.get().index())
                        .with("leaf", new String(proof.get().leaf(), StandardCharsets.UTF_8));
            }
            Thread.sleep(WAIT_MILLIS);
        }
        throw new IllegalStateException("no published checkpoint covers " + what);
    }
}
