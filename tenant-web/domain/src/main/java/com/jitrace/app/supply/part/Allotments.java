package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The allotments of suppliers and the codes that they have drawn, in a transaction on the manufacturer's database. */
@ApplicationScoped
public class Allotments {
    private final QuotaReservation reserving;
    private final Catalogue catalogue;
    private final Partners partners;
    private final ReadModelQueries readModelQueries;
    private final Mandates mandates;

    @Inject
    Allotments(QuotaReservation reserving, Catalogue catalogue, Partners partners, ReadModelQueries readModelQueries, Mandates mandates) {
        this.reserving = reserving;
        this.catalogue = catalogue;
        this.partners = partners;
        this.readModelQueries = readModelQueries;
        this.mandates = mandates;
    }

    List<Allotment> all(Session session) {
        return session.createQuery("from Allotment a order by a.productId, a.partyId", Allotment.class)
                .list();
    }

    List<Allotment> of(Session session, String party) {
        return session.createQuery("from Allotment a where a.partyId = :party order by a.productId", Allotment.class)
                .setParameter("party", party)
                .list();
    }

    public Optional<Allotment> find(Session session, String party, String product) {
        return session.createQuery(
                        "from Allotment a where a.partyId = :party and a.productId = :product", Allotment.class)
                .setParameter("party", party)
                .setParameter("product", product)
                .uniqueResultOptional();
    }

    /** Whether a specification that this supplier may read has the file. */
    boolean sharesFile(Session session, String party, String product, String hash) {
        return of(session, party).stream()
                .filter(allotment -> allotment.productId().equals(product))
                .flatMap(allotment -> mandates.readableVersions(session, allotment).stream())
                .flatMap(version -> version.specification().attachments().stream())
                .anyMatch(file -> file.sha256().equals(hash));
    }

    public List<Draw> draws(Session session, Allotment allotment) {
        return session.createQuery("from Draw d where d.allotmentId = :allotment order by d.drawnAt desc", Draw.class)
                .setParameter("allotment", allotment.id())
                .list();
    }

    /** Codes drawn from the allotment, without orders that were given up or refused by the chain. */
    long drawn(Session session, Allotment allotment) {
        return reserving.held(
                session, draws(session, allotment).stream().map(Draw::ref).toList());
    }

    /** How many codes can still be drawn. */
    public long left(Session session, Allotment allotment) {
        return Math.max(0, allotment.granted() - drawn(session, allotment));
    }

    /** Counts a batch that the manufacturer has issued for the supplier; under {@link #lock}. */
    public void addDraw(Session session, Allotment allotment, String ref, int count, String account, long now) {
        session.persist(new Draw(ref, allotment.id(), count, account, now));
    }

    /** Keeps other transactions from drawing or allotting codes until this one ends; it must be the transaction's first read. */
    public void lock(Session session) {
        reserving.alone(session);
    }

    Allotting.Row row(Session session, Allotment allotment) {
        return new Allotting.Row(
                allotment.partyId(),
                partners.name(session, allotment.partyId()).orElse(""),
                allotment.productId(),
                catalogue
                        .find(session, allotment.productId())
                        .map(Product::name)
                        .orElse(""),
                allotment.granted(),
                drawn(session, allotment),
                allotment.sources(),
                allotment.hasMarks());
    }

    Supplying.Drawn batch(Session session, Party party, Allotment allotment, Draw draw) {
        CodeBatch batch = session.find(CodeBatch.class, draw.ref());
        return new Supplying.Drawn(
                party.id(),
                draw.ref(),
                allotment.productId(),
                catalogue
                        .find(session, allotment.productId())
                        .map(Product::name)
                        .orElse(""),
                draw.count(),
                readModelQueries.batch(session, draw.ref()).isPresent(),
                batch == null || batch.state() == CodeBatch.State.GIVEN_UP || isRefused(session, batch),
                draw.fetched());
    }

    /** By the chain, or by a brand that declined to sign. */
    private static boolean isRefused(Session session, CodeBatch batch) {
        OutboxRow row = session.find(OutboxRow.class, batch.outboxId());
        return row != null && row.state() == OutboxRow.State.REFUSED;
    }

    /** A query for the supplier that has drawn the batch in this column. */
    public static Sql drawerOf(Sql ref) {
        return Sql.of(
                "SELECT a.party_id FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = ?",
                ref);
    }

    /** The supplier's allotment for which this GTIN is approved. */
    Optional<Allotment> withSource(Session session, String party, String gtin) {
        return of(session, party).stream()
                .filter(one -> one.sources().contains(gtin))
                .findFirst();
    }

    public static boolean hasStandIns(Session session) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM part_draw WHERE source <> '')")
                        .number(session)
                == 1;
    }

    /** Whether the batch stands in for goods whose approval was taken back. */
    public static boolean isFromWithdrawnSource(Session session, String ref) {
        return Sql.of(
                                "SELECT COUNT(*) FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = ? AND d.source <> '' AND LOCATE(d.source, a.sources) = 0",
                                ref)
                        .number(session)
                > 0;
    }
}
