package com.jitrace.app.web.rest.people;

import com.jitrace.app.exchange.epcis.reader.KeyCodeAccessService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.rest.MailFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The users of the caller's organisation and their invitations. */
@Path("people")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class PeopleResource {
    public record PersonAnswer(
            String id,
            @Schema(description = "The sign-in name") String login,
            String name,
            List<Role> roles,
            boolean disabled,
            boolean administrator) {}

    public record PersonInvitation(
            @Schema(description = "The new sign-in name") String login,
            String name,

            @Schema(type = SchemaType.ARRAY, implementation = Role.class)
            List<String> roles,

            Optional<String> mail,
            Optional<String> language)
            implements MailFields, RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("mail") ? Set.of() : Set.of("language");
        }
    }

    public record PersonInvited(
            @Schema(description = "Opens the account; it cannot be shown again")
            SecretText token) {}

    public record PersonRoles(
            @Schema(type = SchemaType.ARRAY, implementation = Role.class)
            List<String> roles) {}

    public record OpenInvitation(
            String login,
            List<Role> roles,

            @Schema(description = "Its end, in milliseconds since 1970")
            long until,

            @Schema(description = "A person's name; empty for the installation, whose invitations cannot be withdrawn")
            String invitedBy) {}

    public record AccessAnswer(
            List<PersonAnswer> people, List<OpenInvitation> invitations, List<ApiKeyResponse> keys) {}

    @Inject
    private TeamService teamService;

    @Inject
    private ApiKeyService apiKeyService;

    @Inject
    private KeyCodeAccessService keyCodeAccessService;

    @GET
    @Operation(operationId = "listPeople", summary = "List the organisation's people")
    public List<PersonAnswer> members() {
        return teamService.members().stream()
                .map(member -> new PersonAnswer(
                        member.id(),
                        member.login(),
                        member.name(),
                        byName(member.roles()),
                        member.disabled(),
                        member.leads()))
                .toList();
    }

    @POST
    @Path("invitations")
    @Consumes("application/json")
    @Operation(operationId = "invitePerson", summary = "Invite a person")
    @APIResponse(
            responseCode = "201",
            description = "Without mail: the token for the link",
            content = @Content(schema = @Schema(implementation = PersonInvited.class)))
    @APIResponse(responseCode = "204", description = "With mail: the link is sent by mail, and the answer has no token")
    public Response invite(PersonInvitation request) {
        return answer(teamService.invite(request.login(), request.name(), roles(request.roles()), request.recipient()));
    }

    @DELETE
    @Path("invitations/{login}")
    @Operation(operationId = "withdrawInvitation", summary = "Withdraw an invitation")
    @APIResponse(responseCode = "204", description = "Withdrawn")
    public Response withdraw(@PathParam("login") String login) {
        return answer(teamService.withdraw(login));
    }

    @GET
    @Path("access")
    @Operation(
            operationId = "getAccess",
            summary = "List all that can act for the organisation",
            description = "People, open invitations and API keys; for administrators.")
    public AccessAnswer access() {
        List<OpenInvitation> invitations = teamService.expected().stream()
                .map(one -> new OpenInvitation(one.login(), byName(one.roles()), one.until(), one.invitedBy()))
                .toList();
        return new AccessAnswer(
                members(),
                invitations,
                apiKeyService.ofOrganisation().stream()
                        .map(key -> ApiKeyResponse.of(key, keyCodeAccessService.readsCodes(key.id())))
                        .toList());
    }

    @POST
    @Path("{id}/roles")
    @Consumes("application/json")
    @Operation(operationId = "changeRoles", summary = "Change a person's roles")
    @APIResponse(responseCode = "204", description = "Changed")
    public Response changeRoles(@PathParam("id") String id, PersonRoles request) {
        return answer(teamService.changeRoles(id, roles(request.roles())));
    }

    @POST
    @Path("{id}/disablings")
    @Operation(operationId = "disablePerson", summary = "Disable an account")
    @APIResponse(responseCode = "204", description = "Disabled")
    public Response disable(@PathParam("id") String id) {
        return answer(teamService.disable(id));
    }

    @POST
    @Path("{id}/enablings")
    @Operation(operationId = "enablePerson", summary = "Enable an account again")
    @APIResponse(responseCode = "204", description = "Enabled")
    public Response enable(@PathParam("id") String id) {
        return answer(teamService.enable(id));
    }

    @POST
    @Path("{id}/appointments")
    @Operation(operationId = "appointAdministrator", summary = "Appoint a partner's administrator")
    @APIResponse(responseCode = "204", description = "Appointed")
    public Response appoint(@PathParam("id") String id) {
        return answer(teamService.appoint(id, true));
    }

    @DELETE
    @Path("{id}/appointments")
    @Operation(operationId = "endAppointment", summary = "End that appointment")
    @APIResponse(responseCode = "204", description = "Ended")
    public Response endAppointment(@PathParam("id") String id) {
        return answer(teamService.appoint(id, false));
    }

    @POST
    @Path("{id}/erasures")
    @Operation(operationId = "erasePerson", summary = "Erase a disabled account")
    @APIResponse(responseCode = "204", description = "Erased")
    public Response erase(@PathParam("id") String id) {
        return answer(teamService.erase(id));
    }

    private static Set<Role> roles(List<String> names) {
        try {
            return names.stream().map(Role::valueOf).collect(Collectors.toSet());
        } catch (IllegalArgumentException bad) {
            throw RequestValidation.refuse("ROLE", "The roles are " + List.of(Role.values()) + ".");
        }
    }

    private static List<Role> byName(Set<Role> roles) {
        return roles.stream().sorted(Comparator.comparing(Role::name)).toList();
    }

    private static Response answer(TeamService.Change change) {
        if (change instanceof TeamService.NotDone not) {
            if (not.code().equals("team.unknown")) {
                throw RequestValidation.notFound();
            }
            return RestResponses.refused(
                    "NOT_DONE", "Nothing changed", List.of(RestResponses.Fault.of("account", not.code())));
        }
        return change instanceof TeamService.Invited invited
                ? Response.status(Response.Status.CREATED)
                        .entity(new PersonInvited(new SecretText(invited.token())))
                        .build()
                : Response.noContent().build();
    }
}
