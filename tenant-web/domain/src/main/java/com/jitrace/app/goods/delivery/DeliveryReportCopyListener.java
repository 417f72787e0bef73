package com.jitrace.app.goods.delivery;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Copies a report about a delivery to the other side. A sender's database accepts only reports about goods that it shipped according to its own read model; until then it is tried again. */
@ApplicationScoped
class DeliveryReportCopyListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final EventPublisher eventPublisher;
    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    DeliveryReportCopyListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            EventPublisher eventPublisher,
            DeliveryReportRepository deliveryReportRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.deliveryReportRepository = deliveryReportRepository;
    }

    @Override
    public String name() {
        return "delivery-report-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(DeliveryReportChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        String id = event.as(DeliveryReportChangedEvent.class).report();
        DamagedOrMissingGoodsReport report = databases
                .inTransaction(organisation, () -> deliveryReportRepository.find(id))
                .orElseThrow();
        // a party without an organisation on this platform can read only the chain
        Optional<Party> partner = organisationDirectory.partyById(report.partner());
        if (partner.isPresent() && !databases.inTransaction(partner.get().organisation(), () -> take(report))) {
            return Result.TRY_LATER;
        }
        return Result.DONE;
    }

    /** Stores the report in the other side's database; call it in a transaction there. */
    private boolean take(DamagedOrMissingGoodsReport report) {
        Optional<DamagedOrMissingGoodsReport> known = deliveryReportRepository.find(report.id());
        if (known.isPresent()) {
            known.get().learn(report);
            return true;
        }
        DamagedOrMissingGoodsReport.Subject subject = report.subject();
        ItemNumberRange pieces = subject.pieces();
        boolean sent = !report.isByUs()
                && !readModelQueries
                        .handled(
                                pieces.ref(),
                                pieces.span(),
                                Set.of(subject.sender().value()))
                        .isEmpty();
        if (sent) {
            DamagedOrMissingGoodsReport copy = report.forSender();
            copy.learn(report);
            deliveryReportRepository.insert(copy);
            eventPublisher.publish(new DeliveryReportReceivedEvent(
                    report.id(),
                    subject.kind().name(),
                    subject.receiver().value(),
                    pieces.ref().value(),
                    pieces.first(),
                    pieces.last()));
        }
        return sent;
    }
}
