package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.history.EpcisEventGenerationTask;
import com.jitrace.app.exchange.epcis.reader.EpcisDelivery;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the events that were recorded behind a cursor, for exports and subscriptions. The caller has checked the right to read them. */
@ApplicationScoped
public class NewEpcisEventFinder {
    /**
     * @param cursor behind these events
     * @param complete whether no more are waiting
     */
    public record Found(List<EpcisDocumentWriter.Dated> events, long cursor, boolean complete) {}

    private final Databases databases;
    private final EpcisEventGenerationTask epcisEventGenerationTask;
    private final EpcisEventQueries.Factory epcisEventQueriesFactory;
    private final EpcisEventRepository epcisEventRepository;
    private final EpcisDelivery.Factory deliveries;

    @Inject
    NewEpcisEventFinder(
            Databases databases,
            EpcisEventGenerationTask epcisEventGenerationTask,
            EpcisEventQueries.Factory epcisEventQueriesFactory,
            EpcisEventRepository epcisEventRepository,
            EpcisDelivery.Factory deliveries) {
        this.deliveries = deliveries;
        this.databases = databases;
        this.epcisEventGenerationTask = epcisEventGenerationTask;
        this.epcisEventQueriesFactory = epcisEventQueriesFactory;
        this.epcisEventRepository = epcisEventRepository;
    }

    /**
     * In the order of recording, whatever order and count the query asks for. Their codes count as delivered.
     *
     * @param keyId the API key that reads, or ""
     */
    public Found after(OrganisationId organisation, String keyId, long cursor, Map<String, List<String>> parameters) {
        boolean current = epcisEventGenerationTask.catchUp(organisation);
        Map<String, List<String>> inOrder = new HashMap<>(parameters);
        inOrder.keySet().removeAll(Set.of("eventCountLimit", "maxEventCount"));
        inOrder.putAll(Map.of("orderBy", List.of("recordTime"), "orderDirection", List.of("ASC")));
        EpcisEventQuery query =
                new EpcisEventQuery(inOrder, link -> epcisEventGenerationTask.entriesOf(organisation, link));
        long newest = databases.readOnly(organisation, epcisEventRepository::lastId);
        EpcisPagedQueryResult<EpcisEventRepository.Row> page = databases.readOnly(
                organisation,
                () -> epcisEventQueriesFactory
                        .create(query)
                        .page(new PageToken(cursor, 0, newest, 0), EpcisQueryService.PAGE_EVENTS_MAX));
        EpcisDelivery delivery = deliveries.to(organisation, keyId);
        List<EpcisDocumentWriter.Dated> events = delivery.events(page.events());
        delivery.log();
        return new Found(
                events,
                page.next().map(PageToken::id).orElse(newest),
                current && page.next().isEmpty());
    }
}
