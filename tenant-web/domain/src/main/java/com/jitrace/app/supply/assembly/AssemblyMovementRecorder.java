package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.PrintedLots;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Asks the rules for movements about the work at a bench, and records it if they allow it. */
@ApplicationScoped
class AssemblyMovementRecorder {
    /** Counted pieces have no codes, and the check of the authorisation does not read these goods. */
    private static final EventGoods NO_CODES = EventGoods.unit("0".repeat(32));

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final AssemblyRecorder recorder;
    private final PartQueries partQueries;
    private final PrintedLots printedLots;

    @Inject
    AssemblyMovementRecorder(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            SelectionResolver resolver,
            MovementRules rules,
            AssemblyRecorder recorder,
            PartQueries partQueries,
            PrintedLots printedLots) {
        this.printedLots = printedLots;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.resolver = resolver;
        this.rules = rules;
        this.recorder = recorder;
        this.partQueries = partQueries;
    }

    /** Builds parts into the item, or takes them out; the holder of the item then holds them. */
    RecordingResult build(AuthorisableAct act, AssemblyRecorder.Work work, Optional<PlaceInput> where) {
        SignedInUser who = unitOfWork.user();
        AssemblyItemAndPartsState.Piece item = work.item();
        if (!work.parts().stream().allMatch(part -> part.brand().equals(item.brand()))) {
            return refused("capture.one-brand");
        }
        Party party = organisationDirectory
                .findParty(who.organisation(), item.brand(), PartyScope.NOT_DECLINED)
                .orElseThrow();
        boolean own = item.brand().equals(who.organisation());
        SelectionBrandShare share = new SelectionBrandShare(
                party,
                own,
                EventGoods.items(item.ref().value(), IndexRanges.of(item.index(), item.index())),
                Set.of(item.productId()),
                1);
        List<SelectionBrandShare> shares = new ArrayList<>(List.of(share));
        if (!work.parts().isEmpty()) {
            Set<ProductId> products = work.parts().stream()
                    .map(AssemblyItemAndPartsState.Piece::productId)
                    .collect(Collectors.toSet());
            shares.add(new SelectionBrandShare(
                    party,
                    own,
                    new EventGoods.Loose(work.items()),
                    products,
                    work.parts().size()));
        }
        Optional<String> lot = printedLot(item);
        return record(act, where, shares, () -> recorder.build(who, act, where, share, work, lot));
    }

    /** The id of the lot on the label of an item that is not made yet. */
    private Optional<String> printedLot(AssemblyItemAndPartsState.Piece item) {
        if (!item.state().status().equals(ItemState.ISSUED)) {
            return Optional.empty();
        }
        return databases
                .readOnly(item.brand(), () -> printedLots.of(Set.of(item.ref())))
                .of(item.ref(), item.index(), item.index())
                .getFirst()
                .value()
                .map(PrintedLots.Lot::id);
    }

    /** @param alongside runs in the transaction that records it */
    RecordingResult scrap(GoodsSelection.Codes items, Optional<PlaceInput> where, Runnable alongside) {
        SignedInUser who = unitOfWork.user();
        ResolvedSelection resolved = resolver.resolve(who.organisation(), items);
        if (!resolved.refusals().isEmpty()) {
            return new RecordingResult.NotRecorded(resolved.refusals());
        }
        return record(AuthorisableAct.DESTROY, where, resolved.shares(), () -> {
            RecordingResult recorded = recorder.scrap(who, where, resolved.shares());
            if (recorded instanceof RecordingResult.Waiting) {
                alongside.run();
            }
            return recorded;
        });
    }

    /** What the rules say of releasing the brand's own items among these by their final check. */
    MovementRuleResult judgeRelease(List<String> codes) {
        OrganisationId self = unitOfWork.user().organisation();
        List<SelectionBrandShare> own =
                resolver
                        .withoutUnits(self, resolver.translated(self, new GoodsSelection.Codes(codes)))
                        .shares()
                        .stream()
                        .filter(SelectionBrandShare::own)
                        .toList();
        return rules.judge(
                self, Movement.of(Movement.Procedure.ASSEMBLY, AuthorisableAct.RELEASE, Optional.empty(), own));
    }

    /** @param lot its id on the chain */
    RecordingResult count(Party party, String lot, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        SignedInUser who = unitOfWork.user();
        Set<ProductId> product = unitOfWork.inTransaction(() ->
                partQueries.lot(lot).map(found -> Set.of(found.productId())).orElse(Set.of()));
        return record(
                AuthorisableAct.STOCK,
                where,
                List.of(pieces(party, product, flow)),
                () -> recorder.count(who, where, pieces(party, Set.of(), flow), lot, flow));
    }

    RecordingResult countLabelled(
            Party party, ProductId product, String label, AssemblyRecorder.Flow flow, Optional<PlaceInput> where) {
        SignedInUser who = unitOfWork.user();
        SelectionBrandShare pieces = pieces(party, Set.of(product), flow);
        return record(
                AuthorisableAct.STOCK,
                where,
                List.of(pieces),
                () -> recorder.countLabelled(who, where, pieces, label, flow));
    }

    private static SelectionBrandShare pieces(Party party, Set<ProductId> products, AssemblyRecorder.Flow flow) {
        int count = (int) Math.min(flow.quantity(), Integer.MAX_VALUE);
        return new SelectionBrandShare(party, party.tenant().equals(party.organisation()), NO_CODES, products, count);
    }

    private RecordingResult record(
            AuthorisableAct act,
            Optional<PlaceInput> where,
            List<SelectionBrandShare> shares,
            Supplier<RecordingResult> write) {
        OrganisationId self = unitOfWork.user().organisation();
        MovementRuleResult ruling = rules.judge(self, Movement.of(Movement.Procedure.ASSEMBLY, act, where, shares));
        if (!ruling.refusals().isEmpty()) {
            return new RecordingResult.NotRecorded(ruling.refusals());
        }
        RecordingResult recorded = databases.inTransaction(self, write);
        return recorded instanceof RecordingResult.Waiting waiting ? waiting.with(ruling.findings()) : recorded;
    }

    private static RecordingResult refused(String code) {
        return new RecordingResult.NotRecorded(List.of(new MovementRefusal("", code)));
    }
}
