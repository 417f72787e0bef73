package com.jitrace.app.channel.detection;

import com.google.zxing.Result;
import com.jitrace.app.consumer.scananalysis.SaleSightingRepository;
import com.jitrace.app.goods.movement.SoldOutsideTerritoryEvent;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.EntryContentQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Stores the sales outside a territory with their brand, and forgets those that are corrected or returned. */
@ApplicationScoped
class OutsideSaleAlertListener implements DomainEventListener {
    private final Databases databases;
    private final SaleSightingRepository saleSightingRepository;
    private final EntryContentQueries entryContentQueries;
    private final AlertNameQueries alertNameQueries;
    private final OutsideSaleDetector outsideSaleDetector;

    @Inject
    OutsideSaleAlertListener(
            Databases databases,
            SaleSightingRepository saleSightingRepository,
            EntryContentQueries entryContentQueries,
            AlertNameQueries alertNameQueries,
            OutsideSaleDetector outsideSaleDetector) {
        this.databases = databases;
        this.saleSightingRepository = saleSightingRepository;
        this.entryContentQueries = entryContentQueries;
        this.alertNameQueries = alertNameQueries;
        this.outsideSaleDetector = outsideSaleDetector;
    }

    @Override
    public String name() {
        return "sold-outside-territory";
    }

    @Override
    public Set<String> types() {
        return Set.of(SoldOutsideTerritoryEvent.TYPE, "entry.correct", "entry.return");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(SoldOutsideTerritoryEvent.TYPE)) {
            SoldOutsideTerritoryEvent sold = event.as(SoldOutsideTerritoryEvent.class);
            return databases.inTransaction(
                    new OrganisationId(sold.brand()),
                    () -> review(store(sold, event.happenedAt()), event.happenedAt()));
        }
        return databases.inTransaction(
                organisation, () -> review(takeBack(event.as(EntryCertifiedEvent.class)), event.happenedAt()));
    }

    /** Returns the sellers. */
    private List<PartyId> store(SoldOutsideTerritoryEvent sold, long now) {
        for (SoldOutsideTerritoryEvent.Sale sale : sold.sales()) {
            saleSightingRepository.add(
                    sale,
                    alertNameQueries.product(new BatchRef(sale.ref())).orElseThrow(),
                    alertNameQueries.lot(sale.lotId()),
                    Duration.ofMillis(now).toDays());
        }
        return sold.sales().stream()
                .map(SoldOutsideTerritoryEvent.Sale::seller)
                .map(PartyId::new)
                .toList();
    }

    /** Returns the sellers. */
    private List<PartyId> takeBack(EntryCertifiedEvent entry) {
        return entryContentQueries.itemsMovedBy(List.of(entry.entry())).stream()
                .flatMap(items -> saleSightingRepository.takeBack(items.ref(), items.first(), items.last()).stream())
                .toList();
    }

    private Result review(List<PartyId> sellers, long now) {
        sellers.stream().distinct().forEach(seller -> outsideSaleDetector.review(seller, now));
        return Result.DONE;
    }
}
