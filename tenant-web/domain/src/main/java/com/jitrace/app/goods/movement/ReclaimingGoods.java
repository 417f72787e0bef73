package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.BatchQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Ship;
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
public class ReclaimingGoods {

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final MovementRules rules;
    private final Recording recording;
    private final MovementQueries movementQueries;
    private final BatchQueries batchQueries;
    private final UnitRepository unitRepository;

    @Inject
    ReclaimingGoods(
            UnitOfWork unitOfWork,
            Organisations organisations,
            MovementRules rules,
            Recording recording,
            MovementQueries movementQueries,
            BatchQueries batchQueries,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.rules = rules;
        this.recording = recording;
        this.movementQueries = movementQueries;
        this.batchQueries = batchQueries;
        this.unitRepository = unitRepository;
    }

    /** @param to the brand's own party, or a partner that the caller has checked */
    public Recorded reclaim(Set<String> partners, String to) {
        SignedIn who = unitOfWork.user();
        Party brand = organisations.ownParty(who.organisation()).orElseThrow();
        Map<String, List<BrandShare>> stock = unitOfWork.inTransaction(
                () -> new PartnerStock(movementQueries, batchQueries, unitRepository, brand, partners).shares());
        if (stock.isEmpty()) {
            return new Recorded.Waiting(List.of(), 0);
        }
        List<BrandShare> all = stock.values().stream().flatMap(List::stream).toList();
        List<Refusal> refusals = rules.firstRefusals(
                who.organisation(),
                Movement.of(Movement.Procedure.BRAND_ORDER, Act.SHIP, Optional.empty(), all)
                        .to(to));
        return unitOfWork.inTransaction(MovementPlan.unless(refusals, () -> {
                    Recording.Entries entries = recording.begin(Act.SHIP.written());
                    Recording.Event event = recording.now(Act.SHIP, Optional.empty());
                    stock.forEach((from, shares) -> shares.forEach(held -> entries.add(
                            event,
                            held,
                            Optional.empty(),
                            (share, details) -> List.of(new Ship(share.goods(), to, Optional.of(from), details)))));
                    return entries.send(who);
                })
                .writer());
    }
}
