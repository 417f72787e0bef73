package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Keeps what a receiver has counted of a despatch. Counts add up, because a despatch may come in several loads. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class CountingDespatches {
    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final Events events;

    @Inject
    CountingDespatches(UnitOfWork unitOfWork, ReadModelQueries readModelQueries, Events events) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.events = events;
    }

    /** The despatch to this organisation with this id or number, or else order number; empty when there is none, or several. */
    public Optional<Despatch> incoming(String named) {
        String number = DespatchAdvice.of("", named).despatch();
        return unitOfWork.inOwnDatabase(session -> {
            DespatchRepository rows = new DespatchRepository(session);
            List<Despatch> found =
                    rows.where(Sql.of("NOT by_us AND (id = ? OR number = ?) LIMIT 2", Sql.ascii(number), number));
            if (found.isEmpty()) {
                found = rows.where(Sql.of(
                        "NOT by_us AND CONCAT('\n', orders, '\n') LIKE ? LIMIT 2",
                        Sql.containing("\n" + number + "\n")));
            }
            return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
        });
    }

    /**
     * Adds a count in the caller's transaction.
     *
     * @param missing taken out of earlier counts too
     * @param unidentified the number of items that are not known by their codes; a repeated count does not double it
     */
    public void add(Session session, String despatch, Pieces came, Pieces missing, int unidentified) {
        DespatchRepository.Count before = new DespatchRepository(session).count(despatch);
        store(
                session,
                despatch,
                new DespatchRepository.Count(
                        before.pieces().or(came).without(missing),
                        Math.max(before.unidentified(), unidentified),
                        before.at() > 0
                                ? before.height()
                                : readModelQueries.cursor(session).height(),
                        unitOfWork.now()));
    }

    /** Takes the goods that were not shipped out of the count: they went back, or were scanned by mistake. False without such a despatch. */
    public boolean removeSurplus(String id) {
        return unitOfWork.inOwnDatabase(session -> {
            DespatchRepository rows = new DespatchRepository(session);
            Optional<Despatch> found = rows.lock(id).filter(despatch -> !despatch.byUs());
            found.ifPresent(despatch -> {
                DespatchRepository.Count count = rows.count(id);
                store(
                        session,
                        despatch.id(),
                        new DespatchRepository.Count(
                                count.pieces().and(Pieces.of(despatch.shipped())), 0, count.height(), count.at()));
            });
            return found.isPresent();
        });
    }

    private void store(Session session, String despatch, DespatchRepository.Count count) {
        new DespatchRepository(session).setCount(despatch, count);
        events.publish(session, new DespatchChanged(despatch, unitOfWork.newId()));
    }
}
