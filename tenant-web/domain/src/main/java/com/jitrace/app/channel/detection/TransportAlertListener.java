package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.goods.transport.Transport;
import com.jitrace.app.goods.transport.TransportPlausibilityChangedEvent;
import com.jitrace.app.goods.transport.TransportRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps one alert for each transport whose positions jump, or whose goods were received far from them. */
@ApplicationScoped
class TransportAlertListener implements DomainEventListener {
    private final Databases databases;
    private final AlertRecorder alertRecorder;
    private final TransportRepository transportRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    TransportAlertListener(
            Databases databases,
            AlertRecorder alertRecorder,
            TransportRepository transportRepository,
            PartnershipRepository partnershipRepository) {
        this.databases = databases;
        this.alertRecorder = alertRecorder;
        this.transportRepository = transportRepository;
        this.partnershipRepository = partnershipRepository;
    }

    @Override
    public String name() {
        return "implausible-ways";
    }

    @Override
    public Set<String> types() {
        return Set.of(TransportPlausibilityChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        String id = event.as(TransportPlausibilityChangedEvent.class).transport();
        return databases.inTransaction(brand, () -> {
            transportRepository
                    .find(id)
                    .filter(Transport::isImplausible)
                    .ifPresentOrElse(
                            transport -> alertRecorder.raise(finding(transport)),
                            () -> alertRecorder.end(AlertKind.IMPLAUSIBLE_WAY, id));
            return Result.DONE;
        });
    }

    /** A jump alone is often a fault of the device. */
    private AlertFinding finding(Transport transport) {
        List<AlertFinding.Reason> reasons = new ArrayList<>();
        if (transport.receiptKm() > 0) {
            reasons.add(new AlertFinding.Reason("far-receipt", transport.receiptKm()));
        }
        if (transport.jumpKm() > 0) {
            reasons.add(new AlertFinding.Reason("way-jump", transport.jumpKm()));
        }
        PartyId partner = Stream.of(transport.sender(), transport.receiver())
                .filter(party -> partnershipRepository.name(party).isPresent())
                .findFirst()
                .orElse(PartyId.NONE);
        return new AlertFinding(
                AlertKind.IMPLAUSIBLE_WAY,
                transport.id(),
                transport.receiptKm() > 0 ? AlertStrength.STRONG : AlertStrength.MEDIUM,
                partner,
                AlertFinding.Goods.MIXED,
                new AlertFinding.Extent(transport.items(), reasons.size(), List.of()),
                reasons);
    }
}
