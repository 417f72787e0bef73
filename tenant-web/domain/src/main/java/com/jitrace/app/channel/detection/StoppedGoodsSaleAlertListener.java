package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.movement.StoppedGoodsSoldEvent;
import com.jitrace.app.goods.movement.StoppedSale;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.StoppedSaleRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores the reported sale of stopped goods with their brand, and raises an alert for each seller and batch. */
@ApplicationScoped
class StoppedGoodsSaleAlertListener implements DomainEventListener {
    private final Databases databases;
    private final StoppedSaleRepository stoppedSaleRepository;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;

    @Inject
    StoppedGoodsSaleAlertListener(
            Databases databases,
            StoppedSaleRepository stoppedSaleRepository,
            AlertRecorder alertRecorder,
            AlertNameQueries alertNameQueries) {
        this.databases = databases;
        this.stoppedSaleRepository = stoppedSaleRepository;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
    }

    @Override
    public String name() {
        return "stopped-goods-sold";
    }

    @Override
    public Set<String> types() {
        return Set.of(StoppedGoodsSoldEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        StoppedGoodsSoldEvent sold = event.as(StoppedGoodsSoldEvent.class);
        databases.inTransaction(new OrganisationId(sold.brand()), () -> {
            sold.sales().forEach(sale -> stoppedSaleRepository.store(sale, event.happenedAt()));
            sold.sales().stream()
                    .map(sale -> Map.entry(sale.seller(), sale.ref()))
                    .distinct()
                    .forEach(subject -> alertRecorder.raise(
                            finding(new PartyId(subject.getKey()), new BatchRef(subject.getValue()))));
            return true;
        });
        return Result.DONE;
    }

    private AlertFinding finding(PartyId seller, BatchRef ref) {
        List<StoppedSale> sales = stoppedSaleRepository.of(seller, ref);
        Map<String, List<StoppedSale>> byReason =
                sales.stream().collect(Collectors.groupingBy(StoppedSale::reason, TreeMap::new, Collectors.toList()));
        return new AlertFinding(
                AlertKind.STOPPED_GOODS_SOLD,
                seller + " " + ref,
                AlertStrength.STRONG,
                alertNameQueries.partner(seller),
                new AlertFinding.Goods(alertNameQueries.product(ref).orElse(ProductId.NONE), "", ref, -1),
                new AlertFinding.Extent(
                        count(sales),
                        1,
                        sales.stream()
                                .map(StoppedSale::region)
                                .filter(AreaHierarchy::known)
                                .distinct()
                                .toList()),
                byReason.entrySet().stream()
                        .map(reason -> new AlertFinding.Reason(
                                "sold-"
                                        + reason.getKey()
                                                .toLowerCase(Locale.ROOT)
                                                .replace('_', '-'),
                                count(reason.getValue())))
                        .toList());
    }

    private static int count(List<StoppedSale> sales) {
        return ItemSet.of(sales.stream().map(StoppedSale::items).toList()).count();
    }
}
