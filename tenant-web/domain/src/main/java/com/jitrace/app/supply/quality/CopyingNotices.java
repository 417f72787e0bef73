package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.supply.trace.WhereUsed;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Set;

/** Copies a supplier's notice to a manufacturer. It gets it once some of the goods have left the supplier, also inside other items; until then it is tried again. */
@ApplicationScoped
class CopyingNotices implements Subscriber {
    private final Databases databases;
    private final Organisations organisations;
    private final ReadModelQueries readModelQueries;
    private final Events events;
    private final Clock clock;
    private final WhereUsed whereUsed;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    CopyingNotices(
            Databases databases,
            Organisations organisations,
            ReadModelQueries readModelQueries,
            Events events,
            Clock clock,
            WhereUsed whereUsed,
            QualityNoticeRepository qualityNoticeRepository) {
        this.whereUsed = whereUsed;
        this.databases = databases;
        this.organisations = organisations;
        this.readModelQueries = readModelQueries;
        this.events = events;
        this.clock = clock;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    @Override
    public String name() {
        return "quality-notice-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(NoticeGiven.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        NoticeGiven given = event.as(NoticeGiven.class);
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
        String party = organisations.brandParty(delivery.tenant());
        String supplierName = organisations.find(supplier).orElseThrow().name();
        WhereUsed.Spread spread = whereUsed.spread(delivery.tenant(), new Origin("", "", message.items()));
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
                events.publish(new NoticeReceived(
                        delivery.id(),
                        supplierName,
                        copy.about(),
                        copy.finding().severity()));
            }
            return concerned;
        });
    }
}
