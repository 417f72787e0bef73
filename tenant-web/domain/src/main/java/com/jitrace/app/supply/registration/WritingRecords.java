package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.goods.media.ProductFiles;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.app.supply.part.Parts;
import com.jitrace.app.supply.part.StoredRecord;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.chain.merkle.Opening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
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
        List<PartRecord.Committed> committed =
                records.stream().map(one -> one.commit(demanded, this::salt)).toList();
        List<Commissioning.Piece> pieces = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            PartRecord record = records.get(i);
            pieces.add(new Commissioning.Piece(
                    record.ref(),
                    record.first(),
                    record.last(),
                    committed.get(i).commitment()));
        }
        Optional<Long> row = commissioning.commission(session, who, assignment.role(), pieces, where);
        row.ifPresent(id -> keep(session, assignment, records, committed, id));
        return row.map(id -> new Written(
                id, committed.stream().map(PartRecord.Committed::commitment).toList()));
    }

    private void keep(
            Session session,
            Assignment assignment,
            List<PartRecord> records,
            List<PartRecord.Committed> committed,
            long row) {
        Parts parts = new Parts(session);
        records.stream()
                .map(PartRecord::certificate)
                .filter(hash -> !hash.isEmpty())
                .distinct()
                .forEach(hash -> files.keep(session, hash));
        for (int i = 0; i < records.size(); i++) {
            StoredRecord stored = new StoredRecord(
                    records.get(i), committed.get(i), assignment.party().id(), row, clock.millis());
            parts.keep(stored, committed.get(i).seals());
        }
    }

    private byte[] salt() {
        byte[] salt = new byte[Opening.SALT_BYTES];
        random.nextBytes(salt);
        return salt;
    }
}
