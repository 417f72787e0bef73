package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.arrival.DeliveryConfirmationRepository;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.delivery.MissingGoodsQueries;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.movement.rule.UnfinishedGoods;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.PublicPartQueries;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.supply.hold.StoppedGoodsFinder;
import com.jitrace.app.supply.hold.SupplierLotRepository;
import com.jitrace.app.sync.journey.JourneyCache;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationCache;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Reads everything about one item from its brand's database. It needs no transaction, which would cost as much as all its queries: state and journey are
 * those of one cursor, and what is pending is read before them, so that a statement that becomes final meanwhile is not missed.
 */
@Dependent
class ItemFactsReader {
    private final SharedVerdictFactsReader sharedVerdictFactsReader;
    private final ReadModelQueries readModelQueries;
    private final LicenceAndAuthorisationCache licenceAndAuthorisationCache;
    private final TerritoryQueries territoryQueries;
    private final DeliveryConfirmationRepository confirmations;
    private final ItemHistoryReader history;
    private final RecordFreshnessReader recordFreshnessReader;
    private final VerdictFactQueries verdictFactQueries;
    private final ProductRepository productRepository;
    private final MissingGoodsQueries missingGoodsQueries;
    private final GoodsMarkRepository goodsMarkRepository;
    private final SupplyLinkRepository supplyLinkRepository;
    private final PublicPartQueries publicPartQueries;
    private final StoppedGoodsFinder stoppedGoodsFinder;
    private final SupplierLotRepository supplierLotRepository;
    private final UnfinishedGoods unfinishedGoods;

    @Inject
    ItemFactsReader(
            SharedVerdictFactsReader sharedVerdictFactsReader,
            ReadModelQueries readModelQueries,
            LicenceAndAuthorisationCache licenceAndAuthorisationCache,
            TerritoryQueries territoryQueries,
            DeliveryConfirmationRepository confirmations,
            ItemHistoryReader history,
            RecordFreshnessReader recordFreshnessReader,
            VerdictFactQueries verdictFactQueries,
            ProductRepository productRepository,
            MissingGoodsQueries missingGoodsQueries,
            GoodsMarkRepository goodsMarkRepository,
            SupplyLinkRepository supplyLinkRepository,
            PublicPartQueries publicPartQueries,
            StoppedGoodsFinder stoppedGoodsFinder,
            SupplierLotRepository supplierLotRepository,
            UnfinishedGoods unfinishedGoods) {
        this.unfinishedGoods = unfinishedGoods;
        this.supplierLotRepository = supplierLotRepository;
        this.stoppedGoodsFinder = stoppedGoodsFinder;
        this.sharedVerdictFactsReader = sharedVerdictFactsReader;
        this.readModelQueries = readModelQueries;
        this.licenceAndAuthorisationCache = licenceAndAuthorisationCache;
        this.territoryQueries = territoryQueries;
        this.confirmations = confirmations;
        this.history = history;
        this.recordFreshnessReader = recordFreshnessReader;
        this.verdictFactQueries = verdictFactQueries;
        this.productRepository = productRepository;
        this.missingGoodsQueries = missingGoodsQueries;
        this.goodsMarkRepository = goodsMarkRepository;
        this.supplyLinkRepository = supplyLinkRepository;
        this.publicPartQueries = publicPartQueries;
    }

    /** Call it before the transaction that gathers begins. */
    ProjectionProgress.Progress progressOf(OrganisationId brand) {
        return recordFreshnessReader.progressOf(brand);
    }

    /** The facts, and what a proof needs beside them. */
    record Gathered(
            VerdictItemFacts facts,
            SharedVerdictFactsReader.BatchFacts batch,
            ItemHistoryReader.Journey journey,
            ReadModelCursor cursor) {}

    /** @param brandParty the brand's party on the chain */
    Gathered gather(IssuedItem item, PartyId brandParty, ProjectionProgress.Progress progress, long now) {
        List<Outbox.OnTheWay> pending = recordFreshnessReader.pending(item);
        JourneyCache.ItemAtCursor recorded = history.recorded(item, progress);
        ReadModelQueries.StateAtCursor current = recorded.current();
        ItemState state = current.state();
        ReadModelCursor cursor = current.cursor();
        SharedVerdictFactsReader.BatchFacts batch = sharedVerdictFactsReader.of(item, cursor);
        SharedVerdictFactsReader.LotFacts lot = sharedVerdictFactsReader.lot(state.lot());
        Optional<Product> product = batch.product();
        ItemHistoryReader.Journey opened = history.journey(recorded.steps(), brandParty);
        List<DatedJourneyStep> journey = opened.steps();
        ProjectionProgress.Block asOf = progress.completeAt(cursor);
        LicenceAndAuthorisationCache.Rights inForce = licenceAndAuthorisationCache.at(item.brand(), cursor);
        SalesTerritoryFinder territories = new SalesTerritoryFinder(
                brandParty, item.productId(), batch.sheet(), inForce.authorisations(), asOf.time());
        CodeBatchDataPresenceFlags flags = sharedVerdictFactsReader.flags(item);
        OutermostAssembly whole = state.status().equals(ItemState.CONSUMED)
                ? OutermostAssembly.around(
                        verdictFactQueries, productRepository, goodsMarkRepository, readModelQueries, item)
                : OutermostAssembly.NONE;
        GoodsMarkKind mark = whole.mark() == GoodsMarkKind.NONE ? flags.mark(goodsMarkRepository, item) : whole.mark();
        List<PublicPartView> inside = product.filter(Product::showsParts)
                .map(shown -> publicPartQueries.in(item.productId(), item.ref(), item.index(), brandParty))
                .orElse(List.of());
        StoppedGoodsFinder.OfItem stops = stoppedGoodsFinder.of(item.ref(), item.index(), item.productId(), current);
        VerdictItemFacts facts = new VerdictItemFacts(
                state,
                lot.label(),
                retired(inForce.licences(), brandParty, now),
                batch.sheet(),
                journey,
                inside,
                isHeld(stops, inside) || isUnfinished(item, state, journey, brandParty),
                history.sale(journey, state.status()),
                history.recall(item, product, lot.label(), stops.recalls()),
                territories.wayOf(
                        state,
                        journey,
                        flags.isMissing(missingGoodsQueries, item, state),
                        mark,
                        holder(territories, item.ref(), state, flags)),
                territories.markets(flags.homes()),
                history.checks(item, now),
                verdictFactQueries.isDoubted(flags, item),
                whole.name(),
                flags.isSupplied(supplyLinkRepository, item, state),
                new ExpectedLabelContent(
                        lot.days().or(daysOfSuppliersLot(item)),
                        asReleased(product, journey),
                        TimeZones.day(now, state.region().isEmpty() ? state.place() : state.region())),
                recordFreshnessReader.of(verdictFactQueries.waiting(item, state, pending), asOf, now),
                product.filter(Product::recordsUnsealing)
                        .map(any -> history.seal(item, journey))
                        .orElse(SealStatus.UNWATCHED));
        return new Gathered(facts, batch, opened, cursor);
    }

    private LotDates daysOfSuppliersLot(IssuedItem item) {
        return supplierLotRepository
                .among(item.productId(), item.ref(), new IndexSpan(item.index(), item.index()))
                .stream()
                .map(SupplierLotRepository.DatedParts::days)
                .findFirst()
                .orElse(LotDates.NONE);
    }

    /** A blocked part that the page does not show reads like a hold of the item, so that nobody learns what is inside. */
    private static boolean isHeld(StoppedGoodsFinder.OfItem stops, List<PublicPartView> inside) {
        return stops.other()
                .filter(stop -> stop == MovementRefusalReason.ON_HOLD
                        || (stop == MovementRefusalReason.BLOCKED_PARTS
                                && inside.stream()
                                        .allMatch(part -> part.condition() == PublicPartView.Condition.IN_ORDER)))
                .isPresent();
    }

    /** The chain has an item as released from its first parts on, but its brand may not sell it before it is complete and checked. */
    private boolean isUnfinished(IssuedItem item, ItemState state, List<DatedJourneyStep> journey, PartyId brandParty) {
        return state.status().equals(ItemState.RELEASED)
                && state.custody().holder().equals(brandParty)
                && journey.stream().anyMatch(step -> step.event().act().equals("commission"))
                && unfinishedGoods
                        .among(AuthorisableAct.SELL, item.ref(), new IndexSpan(item.index(), item.index()))
                        .values()
                        .stream()
                        .anyMatch(why ->
                                why == MovementRefusalReason.UNCHECKED || why == MovementRefusalReason.INCOMPLETE);
    }

    private Optional<ProductData> asReleased(Optional<Product> product, List<DatedJourneyStep> journey) {
        return journey.stream()
                .map(DatedJourneyStep::event)
                .filter(event -> event.act().equals("release") || event.act().equals("commission"))
                .reduce((earlier, later) -> later)
                .flatMap(release ->
                        product.flatMap(known -> sharedVerdictFactsReader.asDescribedAt(known, release.blockTime())));
    }

    /** Whether all licences of a brand have ended, which means that it no longer uses the service. */
    private static boolean retired(List<CertifiedLicence> all, PartyId brandParty, long now) {
        List<CertifiedLicence> licences = all.stream()
                .filter(licence -> licence.brand().equals(brandParty))
                .toList();
        return !licences.isEmpty() && licences.stream().allMatch(licence -> licence.until() < now);
    }

    private SalesTerritoryFinder.Holder holder(
            SalesTerritoryFinder all, BatchRef ref, ItemState state, CodeBatchDataPresenceFlags flags) {
        PartyId party = SalesTerritoryFinder.holderOf(state);
        if (!all.isPartner(party)) {
            boolean awaitsShipment = state.status().equals(ItemState.RELEASED)
                    && sharedVerdictFactsReader.recordsShipments(all.brandParty(), all.time());
            return new SalesTerritoryFinder.Holder(PartnerTerritory.NONE, 0, flags.territoryHidden(), awaitsShipment);
        }
        return new SalesTerritoryFinder.Holder(
                territoryQueries.cached(party, all.authorisations().of(party)),
                flags.anyConfirmed() && !state.addressee().isEmpty()
                        ? confirmations.confirmedAt(ref, state.custody())
                        : 0,
                flags.territoryHidden(),
                false);
    }
}
