package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.Histories;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.delivery.MissingGoods;
import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.ShownParts;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.KnownRights;
import com.jitrace.app.sync.readmodel.ReadModel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads everything about one item from its brand's database, in one transaction. */
@ApplicationScoped
public class ItemFactsReader {
    private final Catalogue catalogue;
    private final ReadModel model;
    private final KnownRights rights;
    private final ItemHistoryReader history;
    private final FreshnessReader freshness;

    @Inject
    ItemFactsReader(
            Catalogue catalogue,
            ReadModel model,
            KnownRights rights,
            ItemHistoryReader history,
            FreshnessReader freshness) {
        this.catalogue = catalogue;
        this.model = model;
        this.rights = rights;
        this.history = history;
        this.freshness = freshness;
    }

    /** Call it before the transaction that gathers. */
    ProjectionProgress.Progress progressOf(OrganisationId brand) {
        return freshness.progressOf(brand);
    }

    /** @param brandParty the brand's party on the chain */
    ItemFacts gather(
            Session session, IssuedItem item, String brandParty, ProjectionProgress.Progress progress, long now) {
        Optional<Product> product = catalogue.find(session, item.productId());
        List<Verdict.Step> journey = history.journey(session, item, brandParty);
        ItemState state = model.state(session, item.ref(), item.index());
        Cursor cursor = model.cursor(session);
        ProjectionProgress.Block asOf = progress.completeAt(cursor);
        KnownRights.Rights inForce = rights.at(session, item.brand(), cursor);
        Territories territories = new Territories(
                brandParty, item.productId(), product.map(Product::sheet), inForce.authorisations(), asOf.time());
        return new ItemFacts(
                state,
                history.lot(session, state.lot()),
                retired(inForce.licences(), brandParty, now),
                product.map(Product::sheet),
                journey,
                product.filter(Product::showsParts)
                        .map(shown ->
                                new ShownParts(session).in(item.productId(), item.ref(), item.index(), brandParty))
                        .orElse(List.of()),
                history.sale(journey, state.status()),
                history.recall(session, item, product, state),
                territories.wayOf(state, journey, new MissingGoods(session).contains(item.ref(), item.index(), state)),
                territories.markets(),
                new Histories(session).of(item.ref(), item.index(), now),
                label(session, product, state, journey, now),
                freshness.of(session, item, state, asOf, now));
    }

    private ItemLabel label(
            Session session, Optional<Product> product, ItemState state, List<Verdict.Step> journey, long now) {
        Optional<ProductData> asReleased = journey.stream()
                .map(Verdict.Step::event)
                .filter(event -> event.act().equals("release") || event.act().equals("commission"))
                .reduce((earlier, later) -> later)
                .flatMap(release ->
                        product.flatMap(known -> catalogue.asDescribedAt(session, known, release.blockTime())));
        LotDays days = Optional.of(state.lot())
                .filter(lot -> !lot.isEmpty())
                .map(lot -> session.find(ProductionLot.class, lot))
                .map(ProductionLot::days)
                .orElse(LotDays.NONE);
        return new ItemLabel(
                days, asReleased, TimeZones.day(now, state.region().isEmpty() ? state.place() : state.region()));
    }

    /** Whether all licences of a brand have ended, which means that it no longer uses the service. */
    private static boolean retired(List<CertifiedLicence> all, String brandParty, long now) {
        List<CertifiedLicence> licences = all.stream()
                .filter(licence -> licence.brand().equals(brandParty))
                .toList();
        return !licences.isEmpty() && licences.stream().allMatch(licence -> licence.until() < now);
    }
}
