package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.supply.trace.WhereUsed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the partners that hold, expect or have built in the goods of a supplier's notice. Each learns only its own items and the severity. */
@ApplicationScoped
class WarningHolders implements Subscriber {
    private static final int RANGES_NAMED_MAX = 5;

    private final Databases databases;
    private final Organisations organisations;
    private final WhereUsed whereUsed;
    private final Notifying notifying;

    @Inject
    WarningHolders(Databases databases, Organisations organisations, WhereUsed whereUsed, Notifying notifying) {
        this.databases = databases;
        this.organisations = organisations;
        this.whereUsed = whereUsed;
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "quality-notice-holders";
    }

    @Override
    public Set<String> types() {
        return Set.of(NoticeReceived.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        String id = event.as(NoticeReceived.class).notice();
        databases
                .of(brand, session -> new Register(session).find(id))
                .filter(QualityNotice::isOpen)
                .ifPresent(notice -> warn(brand, notice, event));
        return Result.DONE;
    }

    private void warn(OrganisationId brand, QualityNotice notice, StoredEvent event) {
        Origin goods = databases.of(
                brand, session -> new Register(session).goods(notice).origin(notice.about()));
        String kind = notice.finding().severity() == Severity.CRITICAL ? "quality.critical-inside" : "quality.inside";
        String brandName = organisations.find(brand).orElseThrow().name();
        whereUsed
                .spread(brand, goods)
                .byParty()
                .forEach((party, items) -> organisations
                        .partyById(party)
                        .filter(holder -> !party.equals(notice.fromParty()))
                        .map(Party::organisation)
                        .filter(partner -> !partner.equals(brand) && !organisations.hasEnded(partner))
                        .ifPresent(partner -> notifying.roles(
                                partner,
                                Set.of(Role.SUPPLIER, Role.DISTRIBUTOR),
                                event,
                                new NewNotification(kind, brandName + " · " + named(items), "/console/home.xhtml"))));
    }

    /** As labels number them, from 1. */
    private static String named(List<Origin.Stretch> items) {
        return items.stream()
                .limit(RANGES_NAMED_MAX)
                .map(some -> some.ref() + " " + (some.span().first() + 1)
                        + (some.count() > 1 ? "-" + (some.span().last() + 1) : ""))
                .collect(Collectors.joining(", ", "", items.size() > RANGES_NAMED_MAX ? ", …" : ""));
    }
}
