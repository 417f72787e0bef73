package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.ReturnByNonSellerQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Tells a brand that a partner has taken back items which another sold. A photo of the label is enough for that, and it ends the buyer's warranty. */
@ApplicationScoped
class OtherSellerReturnAlertListener implements DomainEventListener {
    private static final int STRONG_FROM_ITEMS = 20;

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;
    private final AlertDetectionQueries alertDetectionQueries;
    private final ReturnByNonSellerQueries returnByNonSellerQueries;

    @Inject
    OtherSellerReturnAlertListener(
            Databases databases,
            ReadModelQueries readModelQueries,
            AlertRecorder alertRecorder,
            AlertNameQueries alertNameQueries,
            AlertDetectionQueries alertDetectionQueries,
            ReturnByNonSellerQueries returnByNonSellerQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
        this.alertDetectionQueries = alertDetectionQueries;
        this.returnByNonSellerQueries = returnByNonSellerQueries;
    }

    @Override
    public String name() {
        return "foreign-returns";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.return");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        EntryCertifiedEvent entry = event.as(EntryCertifiedEvent.class);
        return databases.inTransaction(organisation, () -> {
            if (alertNameQueries.partnerName(new PartyId(entry.author())).isEmpty()) {
                return Result.DONE;
            } else if (readModelQueries.cursor().height() < entry.height()) {
                // the read model is being rebuilt
                return Result.TRY_LATER;
            }
            for (BatchRef ref : returnByNonSellerQueries.batches(entry.entry())) {
                alertNameQueries
                        .product(ref)
                        .ifPresent(product -> alertRecorder.raise(finding(new PartyId(entry.author()), product, ref)));
            }
            return Result.DONE;
        });
    }

    private AlertFinding finding(PartyId party, ProductId product, BatchRef ref) {
        List<AlertDetectionQueries.ReturnedItems> all = alertDetectionQueries.foreignReturns(party, ref);
        int items = ItemSet.of(all.stream()
                        .map(AlertDetectionQueries.ReturnedItems::items)
                        .toList())
                .count();
        int returns = (int) all.stream()
                .map(AlertDetectionQueries.ReturnedItems::leaf)
                .distinct()
                .count();
        List<String> places = all.stream()
                .map(AlertDetectionQueries.ReturnedItems::place)
                .filter(AreaHierarchy::known)
                .distinct()
                .toList();
        return new AlertFinding(
                AlertKind.FOREIGN_RETURN,
                party + " " + ref,
                items >= STRONG_FROM_ITEMS ? AlertStrength.STRONG : AlertStrength.MEDIUM,
                party,
                new AlertFinding.Goods(product, "", ref, -1),
                new AlertFinding.Extent(items, returns, places),
                List.of());
    }
}
