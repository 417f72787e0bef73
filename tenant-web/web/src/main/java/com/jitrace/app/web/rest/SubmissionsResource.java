package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRow;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.ReadModelDigest;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;
import org.jspecify.annotations.Nullable;

/** The records that the signed-in organisation sent to the chain, and the state of its read model. */
@Path("")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class SubmissionsResource {
    private static final int NEWEST = 100;

    @Inject
    private Outbox outbox;

    @Inject
    private ReadModel model;

    @Inject
    private Projector projector;

    @Inject
    private Databases databases;

    @Inject
    private CurrentUser user;

    /** The submissions, newest first. */
    @GET
    @Path("submissions")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
    public JsonArray newest(@QueryParam("limit") @Nullable String limit) {
        JsonArrayBuilder rows = JsonFactory.array();
        outbox.newest(user.required().organisation(), Slice.rows(limit, NEWEST)).forEach(row -> rows.add(json(row)));
        return rows.build();
    }

    /** The state WAITING, FINAL with its height, or REFUSED with the chain's coded reason and what to do. */
    @GET
    @Path("submissions/{id}")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
    public JsonObject one(@PathParam("id") String id, @Context UriInfo address) {
        if (!id.matches("[0-9]{1,18}")) {
            throw Requests.notFound();
        }
        return outbox.find(user.required().organisation(), Long.parseLong(id))
                .map(row -> json(row)
                        .add("advice", row.advice(Texts.in(Requests.language(address))))
                        .build())
                .orElseThrow(Requests::notFound);
    }

    /** The last projected block of the read model, and the digest of its rows. */
    @GET
    @Path("readmodel")
    public JsonObject readModel() {
        return describe(user.required().organisation()).build();
    }

    /** Deletes the organisation's read model and projects it again from the first block. */
    @POST
    @Path("readmodel/rebuild")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    public JsonObject rebuild() {
        OrganisationId organisation = user.required().organisation();
        projector.rebuild(organisation);
        return describe(organisation).build();
    }

    private JsonObjectBuilder describe(OrganisationId organisation) {
        long height =
                databases.of(organisation, session -> model.cursor(session).height());
        return JsonFactory.object().add("height", height).add("digest", databases.of(organisation, ReadModelDigest::of));
    }

    private static JsonObjectBuilder json(OutboxRow row) {
        String state = row.state() == OutboxRow.State.SUBMITTED
                ? OutboxRow.State.WAITING.name()
                : row.state().name();
        return JsonFactory.object()
                .add("id", row.id())
                .add("subject", row.subject())
                .add("state", state)
                .add("reason", row.reason())
                .add("detail", row.detail())
                .add("height", row.height())
                .add("createdAt", row.createdAt());
    }
}
