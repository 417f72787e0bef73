package com.jitrace.app.web.rest.work;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The unseen notifications of the signed-in account. */
@Path("notices")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class NotificationsResource {
    public record NotificationAnswer(
            long id,

            @Schema(description = "What happened, as a stable code")
            String kind,

            @Schema(description = "What it is about; the meaning depends on the kind")
            String argument,

            @Schema(description = "Milliseconds since 1970") long toldAt) {}

    public record NotificationsSeen(
            @Schema(description = "The id of a notification")
            long upTo) {}

    @Inject
    private UserNotificationReader userNotificationReader;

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
    @Operation(
            operationId = "listNotifications",
            summary = "List unseen notifications",
            description = "Newest first, " + UserNotificationReader.ROWS_MAX + " in an answer.")
    @APIResponse(
            responseCode = "200",
            headers =
                    @Header(
                            name = "Link",
                            description = OlderRowsLink.LINK,
                            schema = @Schema(type = SchemaType.STRING)),
            content = @Content(schema = @Schema(implementation = NotificationAnswer[].class)))
    public Response unseen(
            @QueryParam("before") @Parameter(description = OlderRowsLink.BEFORE) @Nullable String before) {
        List<NotificationAnswer> rows = userNotificationReader.unseenBefore(OlderRowsLink.before(before)).stream()
                .map(notice -> new NotificationAnswer(notice.id(), notice.kind(), notice.argument(), notice.toldAt()))
                .toList();
        return OlderRowsLink.answer(rows, UserNotificationReader.ROWS_MAX, last -> "notices?before=" + last.id());
    }

    @POST
    @Path("seen")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(
            operationId = "markNotificationsSeen",
            summary = "Mark notifications as seen",
            description = "The newest " + UserNotificationReader.ROWS_MAX + " unseen ones up to and including this id.")
    public void seen(NotificationsSeen request) {
        userNotificationReader.seen(request.upTo());
    }
}
