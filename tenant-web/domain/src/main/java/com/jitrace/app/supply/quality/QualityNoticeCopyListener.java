package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.WhereUsedFinder;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Set;

/** Copies a supplier's notice to a manufacturer. It gets it once some of the goods have left the supplier, also inside other items; until then it is tried again. */
@ApplicationScoped
class QualityNoticeCopyListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final WhereUsedFinder whereUsedFinder;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    QualityNoticeCopyListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            EventPublisher eventPublisher,
            Clock clock,
            WhereUsedFinder whereUsedFinder,
            QualityNoticeRepository qualityNoticeRepository) {
        this.whereUsedFinder = whereUsedFinder;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    @Override
    public String name() {
        return "quality-notice-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(QualityNoticeSentEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        QualityNoticeSentEvent given = event.as(QualityNoticeSentEvent.class);
        if (!copy(organisation, databases.inTransaction(organisation, () -> qualityNoticeRepository.message(given)))) {
            return Result.TRY_LATER;
        }
        databases.inTransaction(organisation, () -> {
            qualityNoticeRepository
                    .findNoticeDelivery(given.delivery())
                    .orElseThrow()
                    .told(clock.millis());
            return true;
        });
        return Result.DONE;
    }

    /** The copy has an id that was chosen before, so a repetition after a crash finds it. */
    private boolean copy(OrganisationId supplier, QualityNoticeRepository.Message message) {
        NoticeDelivery delivery = message.delivery();
        PartyId party = organisationDirectory.brandParty(delivery.tenant());
        String supplierName = organisationDirectory.find(supplier).orElseThrow().name();
        WhereUsedFinder.Spread spread =
                whereUsedFinder.spread(delivery.tenant(), new TraceOrigin("", "", message.items()));
        boolean haveLeft = spread.anySold()
                || !Set.of(delivery.party()).containsAll(spread.byParty().keySet());
        return databases.inTransaction(delivery.tenant(), () -> {
            if (qualityNoticeRepository.find(delivery.id()).isPresent()) {
                return true;
            }
            boolean concerned = haveLeft
                    || message.items().stream()
                            .anyMatch(some -> readModelQueries.concerns(some.ref(), some.span(), party));
            if (concerned) {
                QualityNotice copy = message.notice().told(delivery.id(), delivery.party(), clock.millis());
                qualityNoticeRepository.insert(copy);
                qualityNoticeRepository.keep(copy, "", message.items(), 0);
                eventPublisher.publish(new QualityNoticeReceivedEvent(
                        delivery.id(),
                        supplierName,
                        copy.about(),
                        copy.finding().severity()));
            }
            return concerned;
        });
    }
}
