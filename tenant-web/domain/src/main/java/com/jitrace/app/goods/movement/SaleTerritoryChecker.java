package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.Finding;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares sales with their sellers' territories. The validators know neither cities nor the dealer for which a brand reports a sale. A sale outside is
 * recorded with a warning, because a refusal would only teach sellers to name a false city.
 */
@ApplicationScoped
class SaleTerritoryChecker {
    private static final String WARNING = "capture.sold-outside";
    private static final int AREAS_NAMED_MAX = 12;

    private record Seller(OrganisationId brand, PartyId party) {}

    private final Databases databases;
    private final TerritoryQueries territoryQueries;
    private final ReadModelQueries readModelQueries;

    @Inject
    SaleTerritoryChecker(Databases databases, TerritoryQueries territoryQueries, ReadModelQueries readModelQueries) {
        this.readModelQueries = readModelQueries;
        this.databases = databases;
        this.territoryQueries = territoryQueries;
    }

    /** Call it outside transactions, while the draft has the goods as they are before these sales. */
    void check(MovementDraft draft, List<PlannedStep> sales) {
        Map<Seller, PartnerTerritory> territories = new HashMap<>();
        Function<Seller, PartnerTerritory> territoryOf = wanted -> territories.computeIfAbsent(
                wanted, seller -> databases.readOnly(seller.brand(), () -> territoryQueries.cached(seller.party())));
        for (PlannedStep sale : sales) {
            PlaceInput where = sale.step.where().orElseThrow();
            String region = AreaHierarchy.fromChain(where.region());
            String area = AdministrativeDivisions.of(region, where.city()).orElse(region);
            Stream.concat(sale.goods.stream().filter(share -> share.unit().isEmpty()), sale.contents.stream())
                    .filter(share -> sale.action().forPartner() || (!share.own() && !area.equals(region)))
                    .forEach(share -> check(draft, sale, share, area, territoryOf));
        }
    }

    private void check(
            MovementDraft draft,
            PlannedStep sale,
            SelectionBrandShare share,
            String area,
            Function<Seller, PartnerTerritory> territoryOf) {
        OrganisationId brand = share.party().tenant();
        for (ItemValueMap.Part<ItemState> part : draft.goods.states(share.items())) {
            PartyId seller = sale.action().forPartner()
                    ? draft.goods.bestKnownCustody(part.value()).holder()
                    : share.party().id();
            PartnerTerritory territory = territoryOf.apply(new Seller(brand, seller));
            List<String> areas = share.products().stream()
                    .flatMap(product -> territory.present(product, sale.at).stream())
                    .distinct()
                    .sorted()
                    .toList();
            if (!areas.isEmpty()
                    && !AreaHierarchy.overlap(areas, area)
                    && !isOldStock(new Seller(brand, seller), territory, part, share.products(), area)) {
                sale.findings.add(warning(area, areas));
                sale.soldOutside.add(Map.entry(
                        brand,
                        new SoldOutsideTerritoryEvent.Sale(
                                part.ref().value(),
                                part.first(),
                                part.last(),
                                part.value().lot(),
                                part.value().unit(),
                                seller.value(),
                                area,
                                areas)));
            }
        }
    }

    /** Whether the items were shipped for an earlier territory that has the area, which their verdict accepts too. */
    private boolean isOldStock(
            Seller seller,
            PartnerTerritory territory,
            ItemValueMap.Part<ItemState> items,
            Set<ProductId> products,
            String area) {
        if (territory.periods().stream().noneMatch(period -> AreaHierarchy.overlap(period.areas(), area))) {
            return false;
        }
        return databases
                .readOnly(seller.brand(), () -> readModelQueries.journey(items.ref(), items.first()))
                .reversed()
                .stream()
                .filter(step ->
                        step.act().equals("ship") && step.toParty().equals(seller.party()) && !step.isToItself())
                .limit(1)
                .flatMap(shipment -> products.stream().map(product -> territory.at(product, shipment.happenedAt())))
                .anyMatch(areas -> AreaHierarchy.overlap(areas, area));
    }

    private static PackFinding warning(String area, List<String> territory) {
        return new PackFinding(
                "",
                Finding.Severity.WARN,
                WARNING,
                BilingualText.by(language -> Texts.in(language)
                        .say(
                                WARNING,
                                Regions.name(area, language),
                                AreaListInput.write(
                                        territory.stream()
                                                .limit(AREAS_NAMED_MAX)
                                                .toList(),
                                        language))));
    }
}
