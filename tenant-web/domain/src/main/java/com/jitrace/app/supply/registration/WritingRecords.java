package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.media.ProductFiles;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.part.EnteredBy;
import com.jitrace.app.supply.part.MakerQueries;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredRecord;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.chain.merkle.Opening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.hibernate.Session;

/** Writes records and commissions their parts in one transaction on the author's own database. */
@ApplicationScoped
class WritingRecords {
    /**
     * Records on their way to the chain.
     *
     * @param row of the outbox
     * @param commitments of the records, in their order
     */
    record Written(long row, List<String> commitments) {}

    /** A record with its commitment and its maker's party. */
    record Draft(PartRecord record, PartRecord.Committed committed, String maker) {}

    /** Items first…last of a batch. */
    record Span(String ref, int first, int last) {}

    private final Commissioning commissioning;
    private final QuotaReservation reserving;
    private final Clock clock;
    private final RandomGenerator random;
    private final ProductFiles files;

    @Inject
    WritingRecords(
            Commissioning commissioning,
            QuotaReservation reserving,
            Clock clock,
            RandomGenerator random,
            ProductFiles files) {
        this.commissioning = commissioning;
        this.reserving = reserving;
        this.clock = clock;
        this.random = random;
        this.files = files;
    }

    /** Keeps other transactions of this organisation from writing records until this one ends; it must be the transaction's first read. */
    void alone(Session session) {
        reserving.alone(session);
    }

    /** The items among these that have a record already, unless the chain refused it. */
    List<Span> registered(Session session, List<PartRecord> records) {
        List<Span> known = new ArrayList<>();
        records.stream().map(PartRecord::ref).distinct().forEach(ref -> {
            int first = records.stream()
                    .filter(one -> one.ref().equals(ref))
                    .mapToInt(PartRecord::first)
                    .min()
                    .orElseThrow();
            int last = records.stream()
                    .filter(one -> one.ref().equals(ref))
                    .mapToInt(PartRecord::last)
                    .max()
                    .orElseThrow();
            known.addAll(registered(session, new Span(ref, first, last)));
        });
        return known;
    }

    static List<Span> registered(Session session, Span within) {
        return session
                .createQuery(
                        "select r.firstIndex, r.lastIndex from StoredRecord r where r.ref = :ref and r.firstIndex <= :last"
                                + " and r.lastIndex >= :first and not exists (select o.id from OutboxRow o"
                                + " where o.id = r.outboxId and o.state = :refused)",
                        Object[].class)
                .setParameter("ref", within.ref())
                .setParameter("first", within.first())
                .setParameter("last", within.last())
                .setParameter("refused", OutboxRow.State.REFUSED)
                .list()
                .stream()
                .map(row -> new Span(within.ref(), (Integer) row[0], (Integer) row[1]))
                .toList();
    }

    /** Writes records of items that have none, at most {@link Commissioning#ENTRIES_MAX}; empty when the author never had an authorisation. */
    Optional<Written> write(
            Session session,
            SignedIn who,
            Assignment assignment,
            List<PartRecord> records,
            Optional<PlaceInput> where) {
        Specification demanded = assignment.specification().specification();
        Map<String, Optional<String>> drawers = new HashMap<>();
        List<Draft> drafts = records.stream()
                .map(one -> drawers.computeIfAbsent(
                                one.ref(),
                                ref -> assignment.own() ? new MakerQueries(session).drawerOf(ref) : Optional.empty())
                        .map(supplier -> entered(one, demanded, supplier, EnteredBy.CUSTOMER))
                        .orElseGet(() -> new Draft(
                                one,
                                one.commit(demanded, this::salt),
                                assignment.party().id())))
                .toList();
        List<Commissioning.Piece> pieces = drafts.stream()
                .map(one -> new Commissioning.Piece(
                        one.record().ref(),
                        one.record().first(),
                        one.record().last(),
                        one.committed().commitment(),
                        !one.maker().equals(assignment.party().id())))
                .toList();
        Optional<Long> row = commissioning.commission(session, who, assignment.role(), pieces, where);
        row.ifPresent(id -> keep(session, drafts, id));
        return row.map(id ->
                new Written(id, pieces.stream().map(Commissioning.Piece::doc).toList()));
    }

    /** A record that the manufacturer signs for its supplier. */
    Draft entered(PartRecord record, Specification demanded, String supplier, EnteredBy by) {
        return new Draft(record, record.commit(demanded, this::salt, by.fields(supplier)), supplier);
    }

    /** @param row of the outbox; if the chain refuses it, the records do not count */
    void keep(Session session, List<Draft> drafts, long row) {
        PartRepository parts = new PartRepository(session);
        drafts.stream()
                .map(one -> one.record().certificate())
                .filter(hash -> !hash.isEmpty())
                .distinct()
                .forEach(hash -> files.keep(session, hash));
        drafts.forEach(one -> parts.keep(
                new StoredRecord(one.record(), one.committed(), one.maker(), row, clock.millis()),
                one.committed().seals()));
    }

    private byte[] salt() {
        byte[] salt = new byte[Opening.SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }
}
