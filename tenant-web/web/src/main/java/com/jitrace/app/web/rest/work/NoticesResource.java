package com.jitrace.app.web.rest.work;

import com.jitrace.app.web.security.NeedsScope;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.Notifications;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

/** The unseen notifications of the signed-in account. */
@Path("notices")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class NoticesResource {
    @Inject
    private Notifications notices;

    @GET
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public JsonArray unseen() {
        JsonArrayBuilder rows = JsonFactory.array();
        notices.unseen()
                .forEach(notice -> rows.add(JsonFactory.object()
                        .add("id", notice.id())
                        .add("kind", notice.kind())
                        .add("argument", notice.argument())
                        .add("toldAt", notice.toldAt())));
        return rows.build();
    }

    /** Marks all notifications up to this id as seen: {@code {"upTo":17}}. */
    @POST
    @Path("seen")
    @Consumes("application/json")
    @NeedsScope(Scope.READ)
    public Response seen(JsonObject request) {
        notices.seen(Requests.longWhole(request, "upTo", Long.MAX_VALUE));
        return Response.noContent().build();
    }
}
