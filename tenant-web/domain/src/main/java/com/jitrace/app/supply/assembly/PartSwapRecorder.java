package com.jitrace.app.supply.assembly;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.BlockedPartFinder;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventDetails;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Records a {@link PartSwap} in the brand's name, because the chain lets only the brand work on a sold item. The caller has checked the user's right. */
@ApplicationScoped
public class PartSwapRecorder {
    public sealed interface Outcome {}

    public record Swapped(long submission, PartSwap.RecallAfterSwap recall, List<PackFinding> findings)
            implements Outcome {}

    /**
     * A part inside a bought part was replaced, and the service book has it.
     *
     * @param isBuiltIn whether the chain gets the new part too, because it is one of the brand's
     */
    public record SwappedInside(boolean isBuiltIn, PartSwap.RecallAfterSwap recall, List<PackFinding> findings)
            implements Outcome {}

    public record NotSwapped(List<MovementRefusal> refusals) implements Outcome {
        public NotSwapped(String subject, String code) {
            this(List.of(new MovementRefusal(subject, code)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final MovementRules rules;
    private final Projector projector;
    private final ReadModelQueries readModelQueries;
    private final Outbox outbox;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final BlockedPartFinder.Factory blockedPartsFactory;
    private final PartQueries partQueries;

    @Inject
    PartSwapRecorder(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            MovementRules rules,
            Projector projector,
            ReadModelQueries readModelQueries,
            Outbox outbox,
            BillOfMaterialRepository billOfMaterialRepository,
            BlockedPartFinder.Factory blockedPartsFactory,
            PartQueries partQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.rules = rules;
        this.projector = projector;
        this.readModelQueries = readModelQueries;
        this.outbox = outbox;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.blockedPartsFactory = blockedPartsFactory;
        this.partQueries = partQueries;
    }

    /**
     * @param ofGate what a receiving gate has against the new part
     * @param alongside runs in the transaction that records it
     */
    public Outcome swap(PartSwap swap, Optional<MovementRefusal> ofGate, Consumer<Swapped> alongside) {
        OrganisationId brand = swap.item().brand();
        Party party = organisationDirectory.ownParty(brand).orElseThrow();
        projector.follow(brand);
        List<SelectionBrandShare> shares = Stream.of(swap.item(), swap.newPart())
                .map(one -> new SelectionBrandShare(party, true, PartSwap.goods(one), Set.of(one.productId()), 1))
                .toList();
        MovementRuleResult ruling = rules.judge(
                brand, Movement.of(Movement.Procedure.ASSEMBLY, AuthorisableAct.ASSEMBLE, Optional.empty(), shares));
        return databases.inTransaction(brand, () -> {
            if (outbox.onTheirWay(List.of()).stream()
                    .flatMap(row -> row.statements().stream())
                    .anyMatch(swap::collidesWith)) {
                return new NotSwapped("", "repair.pending");
            }
            List<MovementRefusal> refusals = swap.obstacle(
                            billOfMaterialRepository,
                            blockedPartsFactory,
                            partQueries,
                            readModelQueries,
                            unitOfWork.now())
                    .or(() -> ofGate)
                    .map(List::of)
                    .orElse(ruling.refusals());
            if (!refusals.isEmpty()) {
                return new NotSwapped(refusals);
            }
            PartSwap.RecallAfterSwap recall = swap.recall(blockedPartsFactory, partQueries, readModelQueries);
            Swapped swapped = new Swapped(
                    outbox.add(
                            brand,
                            party.id(),
                            AuthorisableAct.ASSEMBLE.written(),
                            unitOfWork.user(),
                            swap.statements(
                                    party.id(), recall, EventDetails.none().withAt(unitOfWork.now()))),
                    recall,
                    ruling.findings());
            alongside.accept(swapped);
            return swapped;
        });
    }
}
