package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.suspension.Suspension;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.Function;
import org.hibernate.Session;

/**
 * Reserves codes of a brand's quota in a transaction on the brand's database, and starts the job that issues them with the brand's key. The caller
 * has checked the permission: the brand orders itself, or a supplier orders within its allotment.
 */
@ApplicationScoped
public class QuotaReservation {
    private final Catalogue catalogue;
    private final Quota quota;
    private final ReadModelQueries readModelQueries;
    private final StartingIssues issues;

    @Inject
    QuotaReservation(Catalogue catalogue, Quota quota, ReadModelQueries readModelQueries, StartingIssues issues) {
        this.catalogue = catalogue;
        this.quota = quota;
        this.readModelQueries = readModelQueries;
        this.issues = issues;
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
        return reserve(session, ref, productId, count, batch -> issues.start(session, who, batch));
    }

    /** The same for a caller that sends the issue itself, by {@link IssuingCodes}; its job may be "". */
    public OrderingCodes.Order reserveWithoutIssue(
            Session session, SignedIn who, String ref, String productId, int count, String job) {
        return reserve(session, ref, productId, count, batch -> issues.keep(session, who, batch, job));
    }

    private OrderingCodes.Order reserve(
            Session session,
            String ref,
            String productId,
            int count,
            Function<CodeBatch, OrderingCodes.Ordered> store) {
        if (Suspension.isInForce(session)) {
            return new OrderingCodes.NotOrdered(Suspension.REFUSAL, "");
        }
        Optional<Product> product = catalogue.find(session, productId);
        if (product.isEmpty()) {
            return new OrderingCodes.NotOrdered("order.unknown-product", "");
        }
        if (product.get().isWithdrawn()) {
            return new OrderingCodes.NotOrdered(
                    "product.is-withdrawn", product.get().name());
        }
        if (readModelQueries.product(session, productId).isEmpty()) {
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
        return store.apply(batch);
    }
}
