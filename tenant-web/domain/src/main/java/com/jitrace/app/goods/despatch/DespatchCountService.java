package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Keeps what a receiver has counted of a despatch. Counts add up, because a despatch may come in several loads. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class DespatchCountService {
    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final EventPublisher eventPublisher;
    private final DespatchRepository despatchRepository;

    @Inject
    DespatchCountService(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            EventPublisher eventPublisher,
            DespatchRepository despatchRepository) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.despatchRepository = despatchRepository;
    }

    /** The despatch to this organisation with this id or number, or else order number; empty when there is none, or several. */
    public Optional<Despatch> incoming(String named) {
        String number = DespatchAdvice.of("", named).despatch();
        return unitOfWork.inTransaction(() -> {
            List<Despatch> found = despatchRepository.incomingByNumber(number);
            if (found.isEmpty()) {
                found = despatchRepository.incomingByOrder(number);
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
    public void add(String despatch, ItemSet came, ItemSet missing, int unidentified) {
        despatchRepository
                .lock(despatch)
                .ifPresent(locked -> locked.addCount(
                        came,
                        missing,
                        unidentified,
                        () -> readModelQueries.cursor().height(),
                        Instant.ofEpochMilli(unitOfWork.now())));
        compareAgain(despatch);
    }

    /** Takes the goods that were not shipped out of the count: they went back, or were scanned by mistake. False without such a despatch. */
    public boolean removeSurplus(String id) {
        return unitOfWork.inTransaction(() -> {
            Optional<DespatchEntity> found = despatchRepository.lock(id).filter(despatch -> !despatch.isByUs());
            found.ifPresent(despatch -> {
                despatch.removeSurplus();
                compareAgain(despatch.getId());
            });
            return found.isPresent();
        });
    }

    private void compareAgain(String despatch) {
        eventPublisher.publish(new DespatchRecheckDueEvent(despatch, unitOfWork.newId()));
    }
}
