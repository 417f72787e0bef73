package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.receiving.PartCameTwiceEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises an alert for each part whose code came to a receiving gate twice. */
@ApplicationScoped
class RepeatedPartAlertListener implements DomainEventListener {
    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;

    @Inject
    RepeatedPartAlertListener(Databases databases, AlertRecorder alertRecorder, AlertNameQueries alertNameQueries) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
    }

    @Override
    public String name() {
        return "repeated-parts";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartCameTwiceEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartCameTwiceEvent part = event.as(PartCameTwiceEvent.class);
        databases.inTransaction(brand, () -> {
            return alertRecorder.raise(new AlertFinding(
                    AlertKind.PART_TWICE,
                    part.batch() + "/" + part.item(),
                    AlertStrength.STRONG,
                    alertNameQueries.partner(new PartyId(part.sender())),
                    new AlertFinding.Goods(
                            alertNameQueries.product(new BatchRef(part.batch())).orElse(ProductId.NONE),
                            "",
                            new BatchRef(part.batch()),
                            part.item()),
                    new AlertFinding.Extent(
                            1,
                            part.times(),
                            Stream.of(part.region())
                                    .filter(AreaHierarchy::known)
                                    .toList()),
                    List.of()));
        });
        return Result.DONE;
    }
}
