package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reserves codes of a brand's quota in a transaction on the brand's database, and starts the job that issues them with the brand's key. The caller
 * has checked the permission: the brand orders itself, or a supplier orders within its allotment.
 */
@ApplicationScoped
public class QuotaReservation {

    private final CodeQuotaCalculator codeQuotaCalculator;
    private final ReadModelQueries readModelQueries;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final CodeQuotaRepository codeQuotaRepository;
    private final SuspensionQueries suspensionQueries;
    private final JobService jobService;
    private final Keyring keyring;
    private final Clock clock;

    @Inject
    QuotaReservation(
            CodeQuotaCalculator codeQuotaCalculator,
            ReadModelQueries readModelQueries,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            CodeQuotaRepository codeQuotaRepository,
            SuspensionQueries suspensionQueries,
            JobService jobService,
            Keyring keyring,
            Clock clock) {

        this.codeQuotaCalculator = codeQuotaCalculator;
        this.readModelQueries = readModelQueries;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.codeQuotaRepository = codeQuotaRepository;
        this.suspensionQueries = suspensionQueries;
        this.jobService = jobService;
        this.keyring = keyring;
        this.clock = clock;
    }

    /**
     * Keeps other transactions from reserving codes of this brand until this one ends. It must be the transaction's first read, so that later reads
     * see the codes that others have reserved.
     */
    public void alone() {
        codeQuotaRepository.lock();
    }

    /** Codes of these batches, without orders that were given up or refused by the chain. */
    public long held(java.util.Collection<BatchRef> refs) {
        return refs.isEmpty() ? 0 : codeBatchRepository.held(Identifier.values(refs));
    }

    /**
     * Reserves the codes and starts their job; call {@link #alone} first.
     *
     * @param who user of the brand in whose name the codes are issued
     */
    public CodeOrderService.Order reserve(SignedInUser who, BatchRef ref, ProductId productId, int count) {
        return reserve(ref, productId, count, batch -> startIssue(who, batch));
    }

    /** Reserves the codes for a caller that sends the issue itself, by {@link CodeIssueJob}; its job may be "". */
    public CodeOrderService.Order reserveWithoutIssue(
            SignedInUser who, BatchRef ref, ProductId productId, int count, String job) {
        return reserve(ref, productId, count, batch -> storeOrder(who, batch, job));
    }

    private CodeOrderService.Order reserve(
            BatchRef ref, ProductId productId, int count, Function<CodeBatch, CodeOrderService.Ordered> store) {
        if (suspensionQueries.isInForce()) {
            return new CodeOrderService.NotOrdered(BrandSuspension.REFUSAL, "");
        }
        Optional<Product> product = productRepository.find(productId);
        if (product.isEmpty()) {
            return new CodeOrderService.NotOrdered("order.unknown-product", "");
        }
        if (product.get().isWithdrawn()) {
            return new CodeOrderService.NotOrdered(
                    "product.is-withdrawn", product.get().name());
        }
        if (readModelQueries.product(productId).isEmpty()) {
            return new CodeOrderService.NotOrdered(
                    "order.product-waiting", product.get().name());
        }
        Optional<CertifiedLicence> licence = codeQuotaCalculator.licenceFor(count);
        if (licence.isEmpty()) {
            return new CodeOrderService.NotOrdered(
                    "order.licence", String.format("%,d", codeQuotaCalculator.leftInOne()));
        }
        CodeBatch batch = new CodeBatch(
                ref,
                productId,
                new Gtin(product.get().gtin()),
                count,
                licence.get().id());
        return store.apply(batch);
    }

    private CodeOrderService.Ordered startIssue(SignedInUser who, CodeBatch batch) {
        String ref = batch.ref().value();
        Job job = jobService.startFor(
                who, new JobRequest(CodeIssueJob.KIND, ref, CanonicalJson.EMPTY.with("batch", ref), batch.count()));
        return storeOrder(who, batch, job.id());
    }

    /** Stores the order with the key of its batch. */
    private CodeOrderService.Ordered storeOrder(SignedInUser who, CodeBatch batch, String job) {
        BatchRef ref = batch.ref();
        byte[] wrapped = keyring.wrapBatchKey(
                who.organisation(), ref, keyring.derived(who.organisation()).batchKey(ref));
        codeBatchRepository.insert(batch.ordered(job, wrapped, who.accountId(), clock.millis()));
        return new CodeOrderService.Ordered(ref, job);
    }
}
