package com.jitrace.app.web.rest.alert;

import com.jitrace.app.channel.alert.AlertFilter;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The signed-in brand's alerts. */
@Path("alerts")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class AlertsResource {
    @Inject
    private AlertQueries alertQueries;

    @GET
    @Operation(
            operationId = "listAlerts",
            summary = "List alerts",
            description = "Open ones the strongest first, decided ones the newest first.")
    @APIResponseSchema(AlertResponse[].class)
    public Response list(
            @Parameter(description = "open or decided") @QueryParam("state") @DefaultValue("open") String state,
            @Parameter(description = "Only this kind") @QueryParam("kind") @DefaultValue("") String kind,
            @Parameter(description = "Only those that name this party") @QueryParam("partner") @DefaultValue("")
                    String partner,
            @BeanParam PageParameters slice,
            @BeanParam ResponseLanguage language) {
        boolean open = state.equals("open");
        if (!open && !state.equals("decided")) {
            throw RequestValidation.refuse("FIELD_FORM", "The parameter \"state\" must be open or decided.");
        }
        AlertFilter filter = new AlertFilter(
                open,
                kind(kind),
                partner,
                AlertFilter.Assignee.ANYONE,
                "",
                open ? AlertFilter.Order.STRONGEST : AlertFilter.Order.NEWEST);
        return slice.list(
                AlertQueries.ROWS_MAX,
                offset -> alertQueries
                        .page(filter, new ListQuery("", "", false, 1, AlertQueries.ROWS_MAX, offset))
                        .rows(),
                alert -> AlertResponse.of(alert, Texts.in(language.chosen())));
    }

    private static Optional<AlertKind> kind(String name) {
        Optional<AlertKind> kind = Stream.of(AlertKind.values())
                .filter(one -> one.name().equals(name))
                .findFirst();
        if (kind.isEmpty() && !name.isEmpty()) {
            throw RequestValidation.refuse(
                    "FIELD_FORM", "The parameter \"kind\" must be one of " + List.of(AlertKind.values()) + ".");
        }
        return kind;
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "getAlert", summary = "Read an alert")
    public AlertResponse one(@PathParam("id") String id, @BeanParam ResponseLanguage language) {
        return Optional.of(id)
                .filter(digits -> digits.matches("[0-9]{1,18}"))
                .flatMap(digits -> alertQueries.find(Long.parseLong(digits)))
                .map(alert -> AlertResponse.of(alert, Texts.in(language.chosen())))
                .orElseThrow(RequestValidation::notFound);
    }
}
