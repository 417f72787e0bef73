package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.CommitmentTree;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.SerialRow;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndexEntry;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The job that adopts a long list. Only its last transaction lets the serials be found; after a restart it skips the parts that are indexed. */
@ApplicationScoped
class SerialIndexJob implements JobHandler {
    static final String KIND = "serials.list";

    private static final int BLOCKS_PER_QUERY_MAX = 400;

    /** Each counts the same in the job's progress. */
    private enum Phase {
        HASH,
        INDEX,
        COMMIT_SERIALS,
        COMMIT_CODES;

        void report(JobRun run, SerialAdoption adoption, long serials) {
            run.progress(
                    ((long) List.of(values()).indexOf(this) * adoption.count() + serials) / values().length,
                    adoption.count());
        }
    }

    private interface BlockWork {
        void take(int number, List<SerialRow> serials) throws IOException;
    }

    private final Databases databases;
    private final SerialAdoptionWriter serialAdoptionWriter;
    private final SerialTextReader serialTextReader;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    SerialIndexJob(
            Databases databases,
            SerialAdoptionWriter serialAdoptionWriter,
            SerialTextReader serialTextReader,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.databases = databases;
        this.serialAdoptionWriter = serialAdoptionWriter;
        this.serialTextReader = serialTextReader;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public long smallStepsMax() {
        return 10_000;
    }

    @Override
    public JobResult run(JobRun run) throws IOException, InterruptedException {
        String ref = run.parameters().text("batch");
        SerialAdoption adoption = databases
                .readOnly(run.organisation(), () -> serialAdoptionRepository.find(new BatchRef(ref)))
                .orElseThrow();
        try {
            if (adoption.state() == SerialAdoption.Stage.INDEXING) {
                index(run, adoption);
                commit(run, adoption);
            }
            return new JobResult.Finished(Optional.empty(), ref);
        } catch (AdoptionRefusedException duplicate) {
            List<String> earlier = duplicate.fault.why().arguments();
            String row = String.valueOf(duplicate.fault.line());
            return earlier.isEmpty()
                    ? new JobResult.NotDone("serials.row-taken", row)
                    : new JobResult.NotDone("serials.rows-equal", earlier.getFirst() + ", " + row);
        }
    }

    private void index(JobRun run, SerialAdoption adoption) throws IOException {
        Function<String, byte[]> hasher =
                serialAdoptionWriter.secret(run.organisation()).hasher();
        try (HashPartitioner parts = new HashPartitioner(adoption.count())) {
            eachBlock(run, adoption, Phase.HASH, (number, serials) -> {
                for (int at = 0; at < serials.size(); at++) {
                    parts.add(SerialIndexEntry.of(
                            hasher.apply(serials.get(at).text()), number * SerialCipher.BLOCK_SERIALS + at));
                }
            });
            int indexed =
                    databases.readOnly(run.organisation(), () -> serialAdoptionRepository.indexedParts(adoption.ref()));
            for (int part = indexed; part < parts.size(); part++) {
                indexPart(run, adoption, part, parts.read(part));
                Phase.INDEX.report(run, adoption, (part + 1L) * adoption.count() / parts.size());
            }
        }
    }

    private void indexPart(JobRun run, SerialAdoption adoption, int part, List<SerialIndexEntry> entries) {
        databases.inTransaction(run.organisation(), () -> {
            run.passPointOfNoReturn();
            serialAdoptionWriter.index(run.organisation(), adoption, entries);
            serialAdoptionRepository.indexed(adoption.ref(), part + 1);
            return true;
        });
    }

    private void commit(JobRun run, SerialAdoption adoption) throws IOException, InterruptedException {
        SerialCipher secret = serialAdoptionWriter.secret(run.organisation());
        List<Hash> roots = new ArrayList<>();
        eachBlock(
                run,
                adoption,
                Phase.COMMIT_SERIALS,
                (number, serials) -> roots.add(new SerialMerkleLeaves(secret, adoption, number, serials).root()));
        CommitmentTree codes = databases
                .inTransaction(run.organisation(), () -> serialAdoptionWriter.codes(run.organisation(), adoption.ref()))
                .tree(hashed -> Phase.COMMIT_CODES.report(run, adoption, hashed));
        send(run, adoption, roots, codes);
    }

    private void send(JobRun run, SerialAdoption adoption, List<Hash> roots, CommitmentTree codes) {
        databases.inTransaction(run.organisation(), () -> {
            run.passPointOfNoReturn();
            return serialAdoptionWriter.send(run.who(), adoption, roots, codes);
        });
    }

    private void eachBlock(JobRun run, SerialAdoption adoption, Phase phase, BlockWork work) throws IOException {
        for (int next = 0; next * SerialCipher.BLOCK_SERIALS < adoption.count(); next += BLOCKS_PER_QUERY_MAX) {
            int first = next;
            phase.report(run, adoption, (long) first * SerialCipher.BLOCK_SERIALS);
            for (Map.Entry<Integer, List<SerialRow>> block : databases
                    .readOnly(
                            run.organisation(),
                            () -> serialTextReader.blocks(run.organisation(), adoption, first, BLOCKS_PER_QUERY_MAX))
                    .entrySet()) {
                work.take(block.getKey(), block.getValue());
            }
        }
    }

    @Override
    public void givenUp(CanonicalJson parameters) {
        serialAdoptionWriter.giveUp(parameters);
    }
}
