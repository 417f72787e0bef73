package com.jitrace.app.web.rest.work;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Slice;
import com.jitrace.app.insight.feed.FollowingEvents;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The event log of the signed-in organisation, for programs that follow it. */
@Path("events")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class EventsResource {
    private static final int EVENTS_MAX = 500;

    @Inject
    private FollowingEvents following;

    /** The events after a number, oldest first; {@code "next"} is the number to ask for next time. */
    @GET
    public JsonObject after(
            @QueryParam("after") @DefaultValue("0") String after,
            @QueryParam("type") Set<String> types,
            @QueryParam("limit") @Nullable String limit) {
        if (!after.matches("[0-9]{1,18}")) {
            throw Requests.refuse("FIELD_FORM", "The parameter \"after\" must be 0, or \"next\" of the last answer.");
        }
        List<StoredEvent> events = following.list(Long.parseLong(after), types, Slice.rows(limit, EVENTS_MAX));
        JsonArrayBuilder rows = JsonFactory.array();
        events.forEach(event -> rows.add(JsonFactory.object()
                .add("number", event.number())
                .add("type", event.type())
                .add("key", event.key())
                .add("at", event.happenedAt())
                .add("data", JsonFactory.read(event.data()))));
        return JsonFactory.object()
                .add("events", rows)
                .add(
                        "next",
                        events.isEmpty()
                                ? Long.parseLong(after)
                                : events.getLast().number())
                .build();
    }
}
