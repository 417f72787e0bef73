package com.jitrace.app.goods.code;

import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * How many codes a brand may still order: the codes granted by valid licences, less the issued codes, less those reserved by orders that are not on
 * the chain yet. The validators decide.
 */
@ApplicationScoped
public class Quota {
    private static final List<CodeBatch.State> LIVE = List.of(CodeBatch.State.ORDERED, CodeBatch.State.SENT);

    private final ReadModelQueries readModelQueries;
    private final Clock clock;

    @Inject
    Quota(ReadModelQueries readModelQueries, Clock clock) {
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    /** The licence that ends first among those with enough codes left. */
    Optional<CertifiedLicence> licenceFor(Session session, int count) {
        return inForce(session).stream()
                .filter(licence -> left(session, licence) >= count)
                .min(Comparator.comparingLong(CertifiedLicence::until));
    }

    /** Codes left in all valid licences. */
    public long left(Session session) {
        return inForce(session).stream()
                .mapToLong(licence -> left(session, licence))
                .sum();
    }

    /** Most codes left in a single licence, which is the largest possible order. */
    long leftInOne(Session session) {
        return inForce(session).stream()
                .mapToLong(licence -> left(session, licence))
                .max()
                .orElse(0);
    }

    private List<CertifiedLicence> inForce(Session session) {
        long now = clock.millis();
        return readModelQueries.licences(session).stream()
                .filter(licence -> licence.until() > now)
                .toList();
    }

    private static long left(Session session, CertifiedLicence licence) {
        return Math.max(0, licence.left() - reserved(session, licence.id()));
    }

    private static long reserved(Session session, String licence) {
        return session
                .createQuery(
                        "select b from CodeBatch b where b.licenceId = :licence and b.state in (:live)"
                                + " and not exists (select c.ref from CertifiedBatch c where c.ref = b.ref)"
                                + " and not exists (select o.id from OutboxRow o where o.id = b.outboxId"
                                + " and o.state = :refused)",
                        CodeBatch.class)
                .setParameter("licence", licence)
                .setParameterList("live", LIVE)
                .setParameter("refused", OutboxRow.State.REFUSED)
                .list()
                .stream()
                .mapToLong(CodeBatch::count)
                .sum();
    }

    /** Codes of these batches that are reserved or issued, without orders that were given up or refused by the chain. */
    long held(Session session, Collection<String> refs) {
        return session
                .createQuery(
                        "select b from CodeBatch b where b.ref in (:refs) and b.state in (:live)"
                                + " and not exists (select o.id from OutboxRow o where o.id = b.outboxId"
                                + " and o.state = :refused)",
                        CodeBatch.class)
                .setParameterList("refs", refs)
                .setParameterList("live", LIVE)
                .setParameter("refused", OutboxRow.State.REFUSED)
                .list()
                .stream()
                .mapToLong(CodeBatch::count)
                .sum();
    }
}
