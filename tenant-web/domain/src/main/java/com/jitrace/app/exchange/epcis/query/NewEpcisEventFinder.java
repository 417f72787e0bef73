package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.history.EpcisEventGenerationTask;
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

    @Inject
    NewEpcisEventFinder(
            Databases databases,
            EpcisEventGenerationTask epcisEventGenerationTask,
            EpcisEventQueries.Factory epcisEventQueriesFactory,
            EpcisEventRepository epcisEventRepository) {
        this.databases = databases;
        this.epcisEventGenerationTask = epcisEventGenerationTask;
        this.epcisEventQueriesFactory = epcisEventQueriesFactory;
        this.epcisEventRepository = epcisEventRepository;
    }

    /** In the order of recording, whatever order and count the query asks for. */
    public Found after(OrganisationId organisation, long cursor, Map<String, List<String>> parameters) {
        boolean current = epcisEventGenerationTask.catchUp(organisation);
        Map<String, List<String>> inOrder = new HashMap<>(parameters);
        inOrder.keySet().removeAll(Set.of("eventCountLimit", "maxEventCount"));
        inOrder.putAll(Map.of("orderBy", List.of("recordTime"), "orderDirection", List.of("ASC")));
        EpcisEventQuery query =
                new EpcisEventQuery(inOrder, link -> epcisEventGenerationTask.entriesOf(organisation, link));
        return databases.readOnly(organisation, () -> {
            long newest = epcisEventRepository.lastId();
            EpcisPagedQueryResult page = epcisEventQueriesFactory
                    .create(query)
                    .page(new PageToken(cursor, 0, newest, 0), EpcisQueryService.PAGE_EVENTS_MAX);
            return new Found(
                    page.events(),
                    page.next().map(PageToken::id).orElse(newest),
                    current && page.next().isEmpty());
        });
    }
}
