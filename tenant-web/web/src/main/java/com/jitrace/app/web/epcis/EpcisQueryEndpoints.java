package com.jitrace.app.web.epcis;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.query.EpcisEventQuery;
import com.jitrace.app.exchange.epcis.query.EpcisNamedQueryService;
import com.jitrace.app.exchange.epcis.query.EpcisPagedQueryResult;
import com.jitrace.app.exchange.epcis.query.EpcisQueryService;
import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import com.jitrace.app.exchange.epcis.subscription.EpcisSubscriptionService;
import com.jitrace.app.json.JsonFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The paths that read events, and those of named queries and their subscriptions. */
@ApplicationScoped
public class EpcisQueryEndpoints {
    private static final String SIMPLE = "SimpleEventQuery";

    private record Resource(String path, String parameter, EpcisIndexedField field) {}

    private static final List<Resource> RESOURCES = List.of(
            new Resource("eventTypes", "eventType", EpcisIndexedField.TYPE),
            new Resource("epcs", "MATCH_anyEPC", EpcisIndexedField.EPC),
            new Resource("bizSteps", "EQ_bizStep", EpcisIndexedField.STEP),
            new Resource("bizLocations", "EQ_bizLocation", EpcisIndexedField.LOCATION),
            new Resource("readPoints", "EQ_readPoint", EpcisIndexedField.READ_POINT),
            new Resource("dispositions", "EQ_disposition", EpcisIndexedField.DISPOSITION));

    private final EpcisQueryService epcisQueryService;
    private final EpcisNamedQueryService epcisNamedQueryService;
    private final EpcisSubscriptionService epcisSubscriptionService;

    @Inject
    EpcisQueryEndpoints(
            EpcisQueryService epcisQueryService,
            EpcisNamedQueryService epcisNamedQueryService,
            EpcisSubscriptionService epcisSubscriptionService) {
        this.epcisQueryService = epcisQueryService;
        this.epcisNamedQueryService = epcisNamedQueryService;
        this.epcisSubscriptionService = epcisSubscriptionService;
    }

    void addTo(EpcisEndpoints routes) {
        routes.add(
                "GET",
                "",
                call -> call.collection(Stream.concat(
                                Stream.of("capture", "events", "queries"),
                                RESOURCES.stream().map(Resource::path))
                        .toList()));
        routes.add("GET", "events", call -> events(call, SIMPLE, Map.of()));
        routes.add("GET", "events/*", this::event);
        // a token holds nothing on the server
        routes.add("DELETE", "nextPageToken/*", EpcisCall::noContent);
        for (Resource resource : RESOURCES) {
            routes.add("GET", resource.path(), call -> values(call, resource.field()));
            routes.add("GET", resource.path() + "/*", call -> call.collection(List.of("events")));
            routes.add(
                    "GET",
                    resource.path() + "/*/events",
                    call -> events(call, SIMPLE, Map.of(resource.parameter(), List.of(call.segment(1)))));
        }
        addNamedQueries(routes);
    }

    private void addNamedQueries(EpcisEndpoints routes) {
        routes.add(
                "GET",
                "queries",
                call -> call.list(epcisNamedQueryService.all().stream()
                        .map(EpcisQueryEndpoints::json)
                        .toList()));
        routes.add("POST", "queries", this::save);
        routes.add("GET", "queries/*", call -> call.ok(json(epcisNamedQueryService.named(call.segment(1)))));
        routes.add("DELETE", "queries/*", call -> {
            epcisSubscriptionService.endAllIfAdministrator(call.segment(1));
            epcisNamedQueryService.delete(call.segment(1));
            call.noContent();
        });
        routes.add(
                "GET",
                "queries/*/events",
                call -> events(
                        call,
                        call.segment(1),
                        EpcisEventQuery.parameters(
                                epcisNamedQueryService.named(call.segment(1)).definition())));
        routes.add("GET", "queries/*/subscriptions", call -> call.list(epcisSubscriptionService.all(call.segment(1))));
        routes.add("POST", "queries/*/subscriptions", this::subscribe);
        routes.add(
                "GET",
                "queries/*/subscriptions/*",
                call -> call.ok(epcisSubscriptionService.find(call.segment(1), call.segment(3))));
        routes.add("DELETE", "queries/*/subscriptions/*", call -> {
            epcisSubscriptionService.unsubscribe(call.segment(1), call.segment(3));
            call.noContent();
        });
    }

    private void events(EpcisCall call, String name, Map<String, List<String>> preset) throws IOException {
        Map<String, List<String>> parameters = call.query();
        if (!Collections.disjoint(parameters.keySet(), preset.keySet())) {
            throw new EpcisException(
                    EpcisException.Kind.QUERY_PARAMETER, "This address sets " + preset.keySet() + " itself.");
        }
        parameters.putAll(preset);
        call.results(name, epcisQueryService.page(parameters, call.token(), call.perPage()));
    }

    private void event(EpcisCall call) throws IOException {
        List<EpcisDocumentWriter.Dated> found = epcisQueryService.withId(call.segment(1));
        if (found.isEmpty()) {
            throw EpcisException.notFound("event");
        }
        call.results(SIMPLE, new EpcisPagedQueryResult<>(found, Optional.empty()));
    }

    private void values(EpcisCall call, EpcisIndexedField field) throws IOException {
        List<String> some = epcisQueryService.values(field, call.token(), call.perPage());
        if (some.size() == call.perPage()) {
            call.linkNext(some.getLast());
        }
        call.collection(some);
    }

    private void save(EpcisCall call) throws IOException {
        JsonObject request = call.object();
        if (!(request.get("query") instanceof JsonObject definition)) {
            throw EpcisException.invalid("Send a name, and the parameters as the object query.");
        }
        EpcisNamedQueryService.NamedQuery saved =
                epcisNamedQueryService.save(request.getString("name", ""), definition);
        call.located(HttpServletResponse.SC_CREATED, "/queries/" + saved.name(), json(saved));
    }

    private void subscribe(EpcisCall call) throws IOException {
        JsonObject made = epcisSubscriptionService.subscribe(call.segment(1), call.object());
        call.located(
                HttpServletResponse.SC_CREATED,
                "/queries/" + call.segment(1) + "/subscriptions/" + made.getString("subscriptionID"),
                made);
    }

    private static JsonObject json(EpcisNamedQueryService.NamedQuery query) {
        return JsonFactory.object()
                .add("name", query.name())
                .add("query", query.definition())
                .build();
    }
}
