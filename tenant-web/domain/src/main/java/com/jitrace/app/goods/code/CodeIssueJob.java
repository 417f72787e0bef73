package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRestoreRepository;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IssueCodesStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The job of an order: computes the commitment over all codes of the batch and sends the issue to the chain exactly once. */
@ApplicationScoped
public class CodeIssueJob implements JobHandler {
    public static final String KIND = "codes.order";

    /** The reserved codes of a batch. It gives only their commitment. */
    public static final class Unissued {
        private final int count;
        private final Supplier<BatchCodeGenerator> codes;

        private Unissued(CodeBatch batch, byte[] key) {
            this.count = batch.count();
            this.codes = () -> new BatchCodeGenerator(batch.ref(), batch.gtin(), batch.count(), key);
        }

        /** For a small batch. */
        public CommitmentTree tree() {
            return CommitmentTree.over(count, codes.get()::commitment);
        }

        /** On several threads; the progress is in codes. */
        public CommitmentTree tree(LongConsumer progress) throws InterruptedException {
            return CommitmentHasher.tree(codes, count, CommitmentHasher.fairShareOfCores(), progress);
        }
    }

    private final Databases databases;
    private final Keyring keyring;
    private final Outbox outbox;

    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final CodeMerkleTreeRepository codeMerkleTreeRepository;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;
    private final OutboxRestoreRepository outboxRestoreRepository;
    private final LicenceAndAuthorisationQueries licenceAndAuthorisationQueries;

    @Inject
    CodeIssueJob(
            Databases databases,
            Keyring keyring,
            Outbox outbox,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            CodeMerkleTreeRepository codeMerkleTreeRepository,
            HiddenCodeRangeRepository hiddenCodeRangeRepository,
            OutboxRestoreRepository outboxRestoreRepository,
            LicenceAndAuthorisationQueries licenceAndAuthorisationQueries) {

        this.databases = databases;
        this.keyring = keyring;
        this.outbox = outbox;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.codeMerkleTreeRepository = codeMerkleTreeRepository;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
        this.outboxRestoreRepository = outboxRestoreRepository;
        this.licenceAndAuthorisationQueries = licenceAndAuthorisationQueries;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public long smallStepsMax() {
        return 50_000;
    }

    @Override
    public JobResult run(JobRun run) throws InterruptedException {
        BatchRef ref = new BatchRef(run.parameters().text("batch"));
        Optional<Unissued> codes = databases.inTransaction(run.organisation(), () -> unissued(run.organisation(), ref));
        if (codes.isPresent()) {
            CommitmentTree tree = codes.get().tree(hashed -> run.progress(hashed, codes.get().count));
            databases.inTransaction(run.organisation(), () -> {
                run.passPointOfNoReturn();
                return send(run.who(), ref, tree);
            });
        }
        return new JobResult.Finished(Optional.empty(), ref.value());
    }

    /** Empty when the issue was sent before a restart of the job. */
    public Optional<Unissued> unissued(OrganisationId brand, BatchRef ref) {
        CodeBatch batch = codeBatchRepository.find(ref).orElseThrow();
        return batch.state() == CodeBatch.State.ORDERED
                ? Optional.of(new Unissued(batch, keyring.unwrapBatchKey(brand, ref, batch.wrappedKey())))
                : Optional.empty();
    }

    /** Returns the submission. */
    public long send(SignedInUser who, BatchRef ref, CommitmentTree tree) {
        CodeBatch batch = codeBatchRepository.find(ref).orElseThrow();
        CertifiedLicence licence =
                licenceAndAuthorisationQueries.findLicence(batch.licenceId()).orElseThrow();
        codeMerkleTreeRepository.insert(new CommitmentTreeNodes(ref, tree));
        IssueCodesStatement issue = new IssueCodesStatement(
                ref.value(),
                licence.brand().value(),
                batch.count(),
                licence.id(),
                batch.productId().value(),
                tree.root().hex());
        batch.sent(tree, outbox.add(who.organisation(), licence.brand(), "issue", who, List.of(issue)));
        return batch.outboxId();
    }

    /**
     * Completes a batch that the chain has and a restored database lacks; repeatable. False if its codes cannot be found, because an earlier release
     * gave it a random key.
     */
    public boolean recover(
            OrganisationId brand, OutboxRestoreRepository.Certified certified, IssueCodesStatement issue) {
        Optional<CodeBatch> found = databases.inTransaction(
                brand,
                () -> codeBatchRepository
                        .find(new BatchRef(issue.batch()))
                        .or(() -> withDerivedKey(brand, issue, certified.time())));
        if (found.isEmpty() || found.get().state() == CodeBatch.State.SENT) {
            return found.isPresent();
        }
        CodeBatch batch = found.get();
        byte[] key =
                databases.inTransaction(brand, () -> keyring.unwrapBatchKey(brand, batch.ref(), batch.wrappedKey()));
        CommitmentTree tree = new Unissued(batch, key).tree();
        return tree.root().hex().equals(issue.root())
                && databases.inTransaction(brand, () -> {
                    codeBatchRepository.merge(batch).sent(tree, outboxRestoreRepository.add(certified, issue));
                    codeMerkleTreeRepository.insert(new CommitmentTreeNodes(new BatchRef(issue.batch()), tree));
                    codeBatchRepository.flush();
                    // whether its labels have hidden codes is lost too, and their buyers must be able to register
                    hiddenCodeRangeRepository.add(new BatchRef(issue.batch()), 0, issue.count() - 1);
                    return true;
                });
    }

    private Optional<CodeBatch> withDerivedKey(OrganisationId brand, IssueCodesStatement issue, long time) {
        byte[] key = keyring.derived(brand).batchKey(new BatchRef(issue.batch()));
        return productRepository
                .find(new ProductId(issue.product()))
                .map(product -> new CodeBatch(
                                new BatchRef(issue.batch()),
                                product.id(),
                                new Gtin(product.gtin()),
                                issue.count(),
                                issue.licence())
                        .ordered("", keyring.wrapBatchKey(brand, new BatchRef(issue.batch()), key), "", time));
    }

    /** Frees the quota. */
    @Override
    public void givenUp(CanonicalJson parameters) {
        codeBatchRepository.find(new BatchRef(parameters.text("batch"))).ifPresent(CodeBatch::givenUp);
    }
}
