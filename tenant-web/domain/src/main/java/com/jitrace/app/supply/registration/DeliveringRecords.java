package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.media.SharingFiles;
import com.jitrace.app.goods.unit.ShippedContents;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.ReadingRecords;
import com.jitrace.app.supply.part.StoredRecord;
import com.jitrace.app.supply.part.StoredSeal;
import com.jitrace.app.sync.outbox.PreSubmitDelivery;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Ship;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/**
 * Copies the records of shipped parts before the shipment can reach the chain. The manufacturer gets every record with the openings of its sealed
 * values and the file of its certificate. Another addressee gets a copy whose confidential values stay sealed.
 */
@ApplicationScoped
public class DeliveringRecords implements PreSubmitDelivery {
    /** Most records that are copied in one transaction. */
    private static final int RECORDS_MAX = 500;

    private static final Logger LOG = Logger.getLogger(DeliveringRecords.class.getName());

    /** A record with the openings of its sealed values. */
    private record Copy(StoredRecord record, List<StoredSeal> seals) {}

    private final Databases databases;
    private final Organisations organisations;
    private final SharingFiles sharing;

    @Inject
    DeliveringRecords(Databases databases, Organisations organisations, SharingFiles sharing) {
        this.databases = databases;
        this.organisations = organisations;
        this.sharing = sharing;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof Ship;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        if (databases
                .read(
                        from,
                        session -> session.createQuery("select r.ref from StoredRecord r", String.class)
                                .setMaxResults(1)
                                .list())
                .isEmpty()) {
            return;
        }
        for (Statement statement : statements) {
            if (statement instanceof Ship ship) {
                deliver(from, tenant, ship);
            }
        }
    }

    private void deliver(OrganisationId from, OrganisationId tenant, Ship ship) {
        List<WritingRecords.Span> spans = databases.of(from, session -> spans(session, ship.goods()));
        List<String> commitments = databases.of(
                from,
                session -> spans.stream()
                        .flatMap(span -> commitments(session, span).stream())
                        .distinct()
                        .toList());
        List<OrganisationId> others = organisations.partyById(ship.to()).map(Party::organisation).stream()
                .filter(to -> !to.equals(from) && !to.equals(tenant))
                .toList();
        IntStream.iterate(0, at -> at < commitments.size(), at -> at + RECORDS_MAX)
                .forEach(at -> {
                    List<String> some = commitments.subList(at, Math.min(commitments.size(), at + RECORDS_MAX));
                    List<Copy> copies = databases.of(from, session -> copies(session, some));
                    if (!tenant.equals(from)) {
                        // the files first, so that a visible record always has its certificate
                        certificates(copies).forEach(hash -> share(from, tenant, hash));
                        databases.of(tenant, session -> keep(session, copies, true));
                    }
                    others.forEach(other -> databases.of(other, session -> keep(session, copies, false)));
                });
    }

    private static Set<String> certificates(List<Copy> copies) {
        return copies.stream()
                .map(copy -> copy.record().content().optionalText("certificate").orElse(""))
                .filter(hash -> !hash.isEmpty())
                .collect(Collectors.toSet());
    }

    private void share(OrganisationId from, OrganisationId to, String hash) {
        if (sharing.share(from, to, hash) == SharingFiles.Shared.NO_SPACE) {
            LOG.log(
                    Level.WARNING,
                    "certificate {0} exceeds the file quota of organisation {1}, which receives only its hash",
                    new Object[] {hash, to});
        }
    }

    private static List<WritingRecords.Span> spans(Session session, Goods goods) {
        ShippedContents contents = goods instanceof Goods.OfUnit unit
                ? ShippedContents.of(session, List.of(unit.unit()))
                : new ShippedContents(List.of(), ((Goods.Loose) goods).items());
        List<WritingRecords.Span> spans = new ArrayList<>();
        new UnitRepository(session)
                .directlyInAny(contents.units())
                .forEach(row -> spans.add(new WritingRecords.Span(
                        row.ref(), row.run().first(), row.run().last())));
        for (BatchItems items : contents.furtherItems()) {
            items.ranges()
                    .ranges()
                    .forEach(range -> spans.add(new WritingRecords.Span(items.batch(), range.first(), range.last())));
        }
        return spans;
    }

    private static List<String> commitments(Session session, WritingRecords.Span span) {
        return session
                .createQuery(
                        "select r from StoredRecord r where r.ref = :ref and r.firstIndex <= :last"
                                + " and r.lastIndex >= :first order by r.firstIndex",
                        StoredRecord.class)
                .setParameter("ref", span.ref())
                .setParameter("first", span.first())
                .setParameter("last", span.last())
                .list()
                .stream()
                .filter(stored -> !ReadingRecords.refused(session, stored))
                .map(StoredRecord::commitment)
                .toList();
    }

    private static List<Copy> copies(Session session, List<String> commitments) {
        PartRepository parts = new PartRepository(session);
        return session.byMultipleIds(StoredRecord.class).multiLoad(commitments).stream()
                .map(stored -> new Copy(
                        stored.copy(),
                        parts.seals(stored).stream().map(StoredSeal::copy).toList()))
                .toList();
    }

    private static boolean keep(Session session, List<Copy> copies, boolean opened) {
        copies.stream()
                .filter(copy -> session.find(StoredRecord.class, copy.record().commitment()) == null)
                .forEach(copy -> session.persist(copy.record().copy()));
        session.flush();
        if (opened) {
            copies.stream()
                    .flatMap(copy -> copy.seals().stream())
                    .filter(seal -> session.find(StoredSeal.class, seal.commitment()) == null)
                    .forEach(seal -> session.persist(seal.copy()));
        }
        return true;
    }
}
