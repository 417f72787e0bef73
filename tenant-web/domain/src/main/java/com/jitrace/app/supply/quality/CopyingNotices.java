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
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Copies a supplier's notice to a manufacturer. It gets it once some of the goods have left the supplier, also inside other items; until then it is tried again. */
@ApplicationScoped
class CopyingNotices implements Subscriber {
    private final Databases databases;
    private final Organisations organisations;
    private final ReadModelQueries readModelQueries;
    private final Events events;
    private final Clock clock;
    private final WhereUsed whereUsed;

    @Inject
    CopyingNotices(
            Databases databases,
            Organisations organisations,
            ReadModelQueries readModelQueries,
            Events events,
            Clock clock,
            WhereUsed whereUsed) {
        this.whereUsed = whereUsed;
        this.databases = databases;
        this.organisations = organisations;
        this.readModelQueries = readModelQueries;
        this.events = events;
        this.clock = clock;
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
        if (!copy(organisation, databases.of(organisation, session -> message(session, given)))) {
            return Result.TRY_LATER;
        }
        databases.of(organisation, session -> {
            session.find(NoticeDelivery.class, given.delivery()).told(clock.millis());
            return true;
        });
        return Result.DONE;
    }

    /** The notice for one manufacturer. */
    private record Message(NoticeDelivery delivery, QualityNotice notice, List<Origin.Stretch> items) {}

    private static Message message(Session session, NoticeGiven given) {
        QualityNoticeRepository register = new QualityNoticeRepository(session);
        QualityNotice notice = register.find(given.notice()).orElseThrow();
        return new Message(
                session.find(NoticeDelivery.class, given.delivery()),
                notice,
                register.items(notice).stream()
                        .filter(some -> some.telling().equals(given.delivery()))
                        .map(NoticeItems::stretch)
                        .toList());
    }

    /** The copy has an id that was chosen before, so a repetition after a crash finds it. */
    private boolean copy(OrganisationId supplier, Message message) {
        NoticeDelivery delivery = message.delivery();
        String party = organisations.brandParty(delivery.tenant());
        String supplierName = organisations.find(supplier).orElseThrow().name();
        WhereUsed.Spread spread = whereUsed.spread(delivery.tenant(), new Origin("", "", message.items()));
        boolean haveLeft = spread.anySold()
                || !Set.of(delivery.party()).containsAll(spread.byParty().keySet());
        return databases.of(delivery.tenant(), session -> {
            if (session.find(QualityNotice.class, delivery.id()) != null) {
                return true;
            }
            boolean concerned = haveLeft
                    || message.items().stream()
                            .anyMatch(some -> readModelQueries.concerns(session, some.ref(), some.span(), party));
            if (concerned) {
                QualityNotice copy = message.notice().told(delivery.id(), delivery.party(), clock.millis());
                session.persist(copy);
                new QualityNoticeRepository(session).keep(copy, "", message.items(), 0);
                events.publish(
                        session,
                        new NoticeReceived(
                                delivery.id(),
                                supplierName,
                                copy.about(),
                                copy.finding().severity()));
            }
            return concerned;
        });
    }
}
