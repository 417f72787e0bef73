package com.jitrace.app.web.rest.people;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Answers;
import com.jitrace.app.web.rest.MailField;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.KeyRequest;
import com.jitrace.app.organisation.account.ManagingKeys;
import com.jitrace.app.organisation.account.ReadingSecurityLog;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.Team;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The users of the own organisation, the user's API keys and the security log. */
@Path("people")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class PeopleResource {
    private static final int CREATED = 201;

    @Inject
    private Team team;

    @Inject
    private ManagingKeys keys;

    @Inject
    private ReadingSecurityLog log;

    @GET
    public JsonArray members() {
        JsonArrayBuilder rows = JsonFactory.array();
        team.members()
                .forEach(member -> rows.add(JsonFactory.object()
                        .add("id", member.id())
                        .add("login", member.login())
                        .add("name", member.name())
                        .add("roles", names(member.roles()))
                        .add("disabled", member.disabled())));
        return rows.build();
    }

    /** {@code {"login","name","roles":["BRAND_USER"]}}; the answer has the token for the link, unless it is sent by mail. */
    @POST
    @Path("invitations")
    @Consumes("application/json")
    public Response invite(JsonObject request) {
        return answer(team.invite(
                Requests.text(request, "login"),
                Requests.text(request, "name"),
                roles(request),
                MailField.of(request)));
    }

    @DELETE
    @Path("invitations/{login}")
    public Response withdraw(@PathParam("login") String login) {
        return answer(team.withdraw(login));
    }

    /** Everything that can act for the organisation: people, open invitations and API keys. */
    @GET
    @Path("access")
    public JsonObject access() {
        JsonArrayBuilder invitations = JsonFactory.array();
        team.expected()
                .forEach(one -> invitations.add(JsonFactory.object()
                        .add("login", one.login())
                        .add("roles", names(one.roles()))
                        .add("until", one.until())
                        .add("invitedBy", one.invitedBy())));
        return JsonFactory.object()
                .add("people", members())
                .add("invitations", invitations)
                .add("keys", json(keys.ofOrganisation()))
                .build();
    }

    /** {@code {"roles":["BRAND_USER"]}}. */
    @POST
    @Path("{id}/roles")
    @Consumes("application/json")
    public Response changeRoles(@PathParam("id") String id, JsonObject request) {
        return answer(team.changeRoles(id, roles(request)));
    }

    @POST
    @Path("{id}/disablings")
    public Response disable(@PathParam("id") String id) {
        return answer(team.disable(id));
    }

    @POST
    @Path("{id}/enablings")
    public Response enable(@PathParam("id") String id) {
        return answer(team.enable(id));
    }

    @GET
    @Path("keys")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public JsonArray keys() {
        return json(keys.own());
    }

    private static JsonArray json(List<ManagingKeys.Key> all) {
        JsonArrayBuilder rows = JsonFactory.array();
        all.forEach(key -> rows.add(JsonFactory.object()
                .add("id", key.id())
                .add("label", key.label())
                .add("scopes", names(key.scopes()))
                .add("until", key.expiresAt())
                .add("revoked", key.state() == ManagingKeys.State.REVOKED)
                .add("state", key.state().name())
                .add("owner", key.owner())
                .add("usedAt", key.usedAt())));
        return rows.build();
    }

    /** {@code {"label","scopes":["CAPTURE"],"days":90}}; the answer has the key, which cannot be shown again. */
    @POST
    @Path("keys")
    @Consumes("application/json")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Response createKey(JsonObject request) {
        Set<Scope> scopes = new HashSet<>();
        try {
            Requests.texts(request, "scopes").forEach(name -> scopes.add(Scope.valueOf(name)));
            KeyRequest wish = new KeyRequest(
                    Requests.text(request, "label"),
                    scopes,
                    Duration.ofDays(Requests.longWhole(request, "days", KeyRequest.VALID_MAX.toDays())));
            return keys.create(wish)
                    .map(PeopleResource::created)
                    .orElseThrow(() -> Requests.refuse("TOO_MANY_KEYS", "Revoke a key you do not use first."));
        } catch (IllegalArgumentException bad) {
            throw Requests.refuse(
                    "KEY_FORM",
                    "A key has a label, scopes out of " + List.of(Scope.values()) + " and up to "
                            + KeyRequest.VALID_MAX.toDays() + " days.");
        }
    }

    @DELETE
    @Path("keys/{id}")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Response revokeKey(@PathParam("id") String id) {
        if (!keys.revokeOwn(id)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    /** The answer has the successor's key, which cannot be shown again. */
    @POST
    @Path("keys/{id}/rotations")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Response rotateKey(@PathParam("id") String id) {
        return keys.rotate(id).map(PeopleResource::created).orElseThrow(Requests::notFound);
    }

    private static Response created(String key) {
        return Response.status(CREATED)
                .entity(JsonFactory.object().add("key", key).build())
                .build();
    }

    /** An administrator revokes the key of any person of the organisation. */
    @POST
    @Path("keys/{id}/revocations")
    public Response revokeAnyKey(@PathParam("id") String id) {
        if (!keys.revokeAny(id)) {
            throw Requests.notFound();
        }
        return Response.noContent().build();
    }

    @GET
    @Path("security-log")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public JsonArray log(
            @QueryParam("q") @DefaultValue("") String words,
            @QueryParam("kind") @DefaultValue("") String kind,
            @QueryParam("before") long before) {
        JsonArrayBuilder rows = JsonFactory.array();
        log.find(words, kind, before > 0 ? before : Long.MAX_VALUE, ReadingSecurityLog.ROWS_MAX)
                .forEach(event -> rows.add(json(event)));
        return rows.build();
    }

    /** The whole log, oldest first, one JSON object in a line. */
    @GET
    @Path("security-log/export")
    @Produces("*/*")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Response exportLog() {
        Iterable<List<SecurityEvent>> portions = log.all();
        StreamingOutput lines = out -> {
            for (List<SecurityEvent> portion : portions) {
                for (SecurityEvent event : portion) {
                    out.write((json(event) + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        };
        return Response.ok(lines, "application/jsonl")
                .header("Content-Disposition", "attachment; filename=\"security-log.jsonl\"")
                .build();
    }

    private static JsonObject json(SecurityEvent event) {
        return JsonFactory.object()
                .add("kind", event.kind().name())
                .add("who", event.who())
                .add("subject", event.subject())
                .add("at", event.at())
                .add("id", event.id())
                .add("account", event.accountId())
                .add("address", event.address())
                .add("hash", event.hash())
                .build();
    }

    private static Set<Role> roles(JsonObject request) {
        Set<Role> roles = new HashSet<>();
        try {
            Requests.texts(request, "roles").forEach(name -> roles.add(Role.valueOf(name)));
        } catch (IllegalArgumentException bad) {
            throw Requests.refuse("ROLE", "The roles are " + List.of(Role.values()) + ".");
        }
        return roles;
    }

    private static Response answer(Team.Change change) {
        if (change instanceof Team.NotDone not) {
            if (not.code().equals("team.unknown")) {
                throw Requests.notFound();
            }
            return Answers.refused("NOT_DONE", "Nothing changed", List.of(Answers.Fault.of("account", not.code())));
        }
        return change instanceof Team.Invited invited
                ? Response.status(CREATED)
                        .entity(JsonFactory.object()
                                .add("token", invited.token())
                                .build())
                        .build()
                : Response.noContent().build();
    }

    private static JsonArrayBuilder names(Set<? extends Enum<?>> values) {
        JsonArrayBuilder names = JsonFactory.array();
        values.stream().map(Enum::name).sorted().forEach(names::add);
        return names;
    }
}
