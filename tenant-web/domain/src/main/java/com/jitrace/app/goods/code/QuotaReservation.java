package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.projection.BatchOwners;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.hibernate.Session;

/**
 * Reserves codes of a brand's quota in a transaction on the brand's database, and starts the job that issues them with the brand's key. The caller
 * has checked the permission: the brand orders itself, or a supplier orders within its allotment.
 */
@ApplicationScoped
public class QuotaReservation {
    private final Catalogue catalogue;
    private final Keyring keyring;
    private final Jobs jobs;
    private final Quota quota;
    private final ReadModel model;

    @Inject
    private BatchOwners references;

    @Inject
    private CurrentUser user;

    @Inject
    private ChainAvailability entrance;

    @Inject
    private Clock clock;

    @Inject
    private RandomGenerator chance;

    @Inject
    @SuppressWarnings("NullAway.Init")
    QuotaReservation(Catalogue catalogue, Keyring keyring, Jobs jobs, Quota quota, ReadModel model) {
        this.catalogue = catalogue;
        this.keyring = keyring;
        this.jobs = jobs;
        this.quota = quota;
        this.model = model;
    }

    /**
     * A batch reference for a new order; call it before the order's transaction. This node knows no batch with this reference; should two nodes
     * choose the same one at once, the chain refuses the second. Refused while the network certifies no blocks, except for background jobs.
     */
    public String unusedRef() {
        if (user.origin().isRefusedAtStandstill()) {
            entrance.mustBeOpen();
        }
        String ref = newRef();
        while (references.owner(ref).isPresent()) {
            ref = newRef();
        }
        return ref;
    }

    private String newRef() {
        StringBuilder ref = new StringBuilder();
        for (int i = 0; i < Code.REF_SYMBOLS; i++) {
            ref.append(CrockfordBase32.symbol(chance.nextInt(CrockfordBase32.ALPHABET.length())));
        }
        return ref.toString();
    }

    /**
     * Keeps other transactions from reserving codes of this brand until this one ends. It must be the transaction's first read, so that later reads
     * see the codes that others have reserved.
     */
    public void alone(Session session) {
        CodeQuota.lock(session);
    }

    /** Codes of these batches, without orders that were given up or refused by the chain. */
    public long held(Session session, java.util.Collection<String> refs) {
        return refs.isEmpty() ? 0 : quota.held(session, refs);
    }

    /**
     * Reserves the codes and starts their job; call {@link #alone} first.
     *
     * @param who user of the brand in whose name the codes are issued
     */
    public OrderingCodes.Order reserve(Session session, SignedIn who, String ref, String productId, int count) {
        Optional<Product> product = catalogue.find(session, productId);
        if (product.isEmpty()) {
            return new OrderingCodes.NotOrdered("order.unknown-product", "");
        }
        if (model.product(session, productId).isEmpty()) {
            return new OrderingCodes.NotOrdered(
                    "order.product-waiting", product.get().name());
        }
        Optional<CertifiedLicence> licence = quota.licenceFor(session, count);
        if (licence.isEmpty()) {
            return new OrderingCodes.NotOrdered("order.licence", String.format("%,d", quota.leftInOne(session)));
        }
        CodeBatch batch = new CodeBatch(
                ref,
                productId,
                new Gtin(product.get().gtin()),
                count,
                licence.get().id());
        Job job = jobs.startFor(
                session,
                who,
                new com.jitrace.app.organisation.job.JobRequest(
                        IssuingCodes.KIND, ref, CanonicalJson.EMPTY.with("batch", ref), count));
        byte[] wrapped = keyring.wrapBatchKey(session, who.organisation(), ref, keyring.newBatchKey());
        session.persist(batch.ordered(job.id(), wrapped, who.accountId(), clock.millis()));
        return new OrderingCodes.Ordered(ref, job.id());
    }
}
