package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisSyntax;
import com.jitrace.app.exchange.epcis.query.EpcisEventQuery;
import com.jitrace.app.exchange.epcis.query.NewEpcisEventFinder;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** Queues the new results of the subscriptions that are due; message and cursor share one transaction. */
@ApplicationScoped
class EpcisSubscriptionTask implements EpcisTask {
    private static final Duration PAUSE = Duration.ofMinutes(5);
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final NewEpcisEventFinder newEpcisEventFinder;
    private final SubscriptionEndpoints endpoints;
    private final EpcisSubscriptionRepository epcisSubscriptionRepository;
    private final SiteFinder siteFinder;

    @Inject
    EpcisSubscriptionTask(
            UnitOfWork unitOfWork,
            Databases databases,
            NewEpcisEventFinder newEpcisEventFinder,
            SubscriptionEndpoints endpoints,
            EpcisSubscriptionRepository epcisSubscriptionRepository,
            SiteFinder siteFinder) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.newEpcisEventFinder = newEpcisEventFinder;
        this.endpoints = endpoints;
        this.epcisSubscriptionRepository = epcisSubscriptionRepository;
        this.siteFinder = siteFinder;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        List<EpcisSubscriptionRepository.Due> all =
                databases.readOnly(organisation, () -> epcisSubscriptionRepository.due(unitOfWork.now()));
        for (EpcisSubscriptionRepository.Due due : all) {
            // finding events logs their codes as delivered
            if (databases.inTransaction(organisation, () -> pauseUnlessReady(due))) {
                continue;
            }
            NewEpcisEventFinder.Found found = newEpcisEventFinder.after(
                    organisation, due.keyLine(), due.cursor(), EpcisEventQuery.parameters(due.query()));
            databases.inTransaction(organisation, () -> serve(organisation, due, found));
        }
        return all.isEmpty() ? Progress.IDLE : Progress.ADVANCED;
    }

    private boolean pauseUnlessReady(EpcisSubscriptionRepository.Due due) {
        if (endpoints.isReady(due.id())) {
            return false;
        }
        if (epcisSubscriptionRepository.lockIfUnchanged(due)) {
            epcisSubscriptionRepository.setProgress(due.id(), due.cursor(), unitOfWork.now() + PAUSE.toMillis());
        }
        return true;
    }

    /** False when another web node was faster. */
    private boolean serve(
            OrganisationId organisation, EpcisSubscriptionRepository.Due due, NewEpcisEventFinder.Found found) {
        if (!epcisSubscriptionRepository.lockIfUnchanged(due)) {
            return false;
        }
        long now = unitOfWork.now();
        long from = EpcisEventQuery.time(due.definition().getString("initialRecordTime"));
        boolean beginsLater = from > EpcisEventQuery.time(due.definition().getString("createdAt"));
        List<EpcisDocumentWriter.Dated> events = found.events().stream()
                .filter(one -> !beginsLater || one.recordTime() >= from)
                .toList();
        boolean silent =
                events.isEmpty() && !(found.complete() && due.definition().getBoolean("reportIfEmpty"));
        boolean served = silent
                || endpoints.send(
                        organisation,
                        due.id(),
                        due.cursor() + "-" + found.cursor() + "-" + due.at() + "-" + now,
                        new EpcisDocumentWriter(EpcisSyntax.JSON, false, now).results(due.name(), due.id(), events));
        long next = found.complete() && due.definition().get("schedule") instanceof JsonObject schedule
                ? new EpcisSubscriptionSchedule(schedule).next(now, siteFinder.zone())
                : due.at();
        epcisSubscriptionRepository.setProgress(
                due.id(), served ? found.cursor() : due.cursor(), served ? next : now + PAUSE.toMillis());
        return true;
    }
}
