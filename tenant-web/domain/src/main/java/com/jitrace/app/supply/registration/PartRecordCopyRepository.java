package com.jitrace.app.supply.registration;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.ConfidentialValueOpening;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads makers' records, and copies them from one database to another. */
@Dependent
class PartRecordCopyRepository {
    /** A record with the openings of its sealed values. */
    record Copy(StoredPartRecord record, List<ConfidentialValueOpening> seals) {}

    private final Session session;
    private final PartRepository partRepository;

    @Inject
    PartRecordCopyRepository(Session session, PartRepository partRepository) {
        this.session = session;
        this.partRepository = partRepository;
    }

    List<String> commitments(ItemNumberRange span) {
        return session
                .createQuery(
                        "select r from StoredPartRecord r where r.ref = :ref and r.firstIndex <= :last"
                                + " and r.lastIndex >= :first order by r.firstIndex",
                        StoredPartRecord.class)
                .setParameter("ref", Sql.ascii(span.ref()))
                .setParameter("first", span.first())
                .setParameter("last", span.last())
                .list()
                .stream()
                .filter(stored -> !partRepository.isRefused(stored))
                .map(StoredPartRecord::commitment)
                .toList();
    }

    List<Copy> copies(List<String> commitments) {

        return session.findMultiple(StoredPartRecord.class, commitments).stream()
                .map(stored -> new Copy(
                        stored.copy(),
                        partRepository.seals(stored).stream()
                                .map(ConfidentialValueOpening::copy)
                                .toList()))
                .toList();
    }

    boolean keep(List<Copy> copies, boolean opened) {
        copies.stream()
                .filter(copy ->
                        session.find(StoredPartRecord.class, copy.record().commitment()) == null)
                .forEach(copy -> session.persist(copy.record().copy()));
        session.flush();
        if (opened) {
            copies.stream()
                    .flatMap(copy -> copy.seals().stream())
                    .filter(seal -> session.find(ConfidentialValueOpening.class, seal.commitment()) == null)
                    .forEach(seal -> session.persist(seal.copy()));
        }
        return true;
    }

    List<ItemNumberRange> registered(ItemNumberRange within) {
        return session
                .createQuery(
                        "select r.firstIndex, r.lastIndex from StoredPartRecord r where r.ref = :ref and r.firstIndex <= :last"
                                + " and r.lastIndex >= :first and not exists (select o.id from OutboxMessage o"
                                + " where o.id = r.outboxId and o.state = :refused)",
                        IndexSpan.class)
                .setParameter("ref", Sql.ascii(within.ref()))
                .setParameter("first", within.first())
                .setParameter("last", within.last())
                .setParameter("refused", OutboxMessage.State.REFUSED)
                .list()
                .stream()
                .map(span -> new ItemNumberRange(within.ref(), span.first(), span.last()))
                .toList();
    }
}
