package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a brand order the shipment of all that some partners hold or expect, without their help. Custody changes only when the receiver has
 * counted the goods in; until then nobody can sell them.
 */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class GoodsReclaimService {

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final MovementRules rules;
    private final EventRecorder eventRecorder;
    private final MovementQueries movementQueries;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final UnitRepository unitRepository;

    @Inject
    GoodsReclaimService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            MovementRules rules,
            EventRecorder eventRecorder,
            MovementQueries movementQueries,
            BatchLotAndProductQueries batchLotAndProductQueries,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.rules = rules;
        this.eventRecorder = eventRecorder;
        this.movementQueries = movementQueries;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.unitRepository = unitRepository;
    }

    /** @param to the brand's own party, or a partner that the caller has checked */
    public RecordingResult reclaim(Set<PartyId> partners, PartyId to) {
        SignedInUser who = unitOfWork.user();
        Party brand = organisationDirectory.ownParty(who.organisation()).orElseThrow();
        Map<PartyId, List<SelectionBrandShare>> stock = unitOfWork.inTransaction(() ->
                new PartnerStock(movementQueries, batchLotAndProductQueries, unitRepository, brand, partners).shares());
        if (stock.isEmpty()) {
            return new RecordingResult.Waiting(List.of(), 0);
        }
        List<SelectionBrandShare> all =
                stock.values().stream().flatMap(List::stream).toList();
        List<MovementRefusal> refusals = rules.firstRefusals(
                who.organisation(),
                Movement.of(Movement.Procedure.BRAND_ORDER, AuthorisableAct.SHIP, Optional.empty(), all)
                        .to(to));
        return unitOfWork.inTransaction(MovementPlan.unless(refusals, () -> {
                    EventRecorder.Entries entries = eventRecorder.begin(AuthorisableAct.SHIP.written());
                    EventRecorder.Event event = eventRecorder.now(AuthorisableAct.SHIP, Optional.empty());
                    stock.forEach((from, shares) -> shares.forEach(held -> entries.add(
                            event,
                            held,
                            Optional.empty(),
                            (share, details) -> List.of(new ShipStatement(
                                    share.goods(), to.value(), Optional.of(from.value()), details)))));
                    return entries.send(who);
                })
                .writer());
    }
}
