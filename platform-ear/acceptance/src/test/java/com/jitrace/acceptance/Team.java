package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The people of one organisation, by the roles of {@link BrandSite}. An account or a key is made when a test first asks for it. */
public final class Team {
    public static final String PASSWORD = "seven plain words that nobody else uses";

    private static final Duration PROJECTED_WITHIN = Duration.ofSeconds(120);
    private static final String ADMINISTRATOR = "\"BRAND_ADMIN\",\"BRAND_USER\"";
    private static final Map<String, String> RIGHTS = Map.of(
            "brand-admin-2", ADMINISTRATOR,
            "brand-user", "\"BRAND_USER\"",
            "brand-clerk", "\"CLERK\"",
            "auditor", "\"AUDITOR\"",
            "supplier", "\"SUPPLIER\"",
            "clerk", "\"CLERK\"");

    private final OperatedSite site;
    private final String name;
    private final String firstRole;
    private final Set<String> opened = new HashSet<>();
    private final Map<String, String> keys = new HashMap<>();
    private @Nullable String id;

    /** @param invitation of the first person, whose sign-in name is {@link #login} of this role */
    Team(OperatedSite site, String name, String firstRole, String invitation) {
        this.site = site;
        this.name = name;
        this.firstRole = firstRole;
        accept(firstRole, invitation);
    }

    static String login(String role, String organisation) {
        return role + "@" + AdmittedBrand.label(organisation);
    }

    /** The name of the organisation. */
    public String name() {
        return name;
    }

    public synchronized String id() {
        if (id == null) {
            id = Client.row(Client.of(site, "operator").get("/api/v1/organisations"), "name", name)
                    .getString("id");
        }
        return id;
    }

    /** The name of the organisation's database. */
    public String database() {
        return "jt" + id().substring(0, 24);
    }

    /** Waits until this organisation has projected its part of each block that the other one has: what is final there is not at once known here. */
    public void catchUpWith(Team other) {
        long height = lastBlockOfOursUpTo(other.projectedHeight());
        assertThat(DeadlinePoller.await(PROJECTED_WITHIN, () -> projectedHeight() >= height))
                .as("%s has projected block %d", name, height)
                .isTrue();
    }

    private long projectedHeight() {
        return number(database(), "SELECT height FROM rm_cursor");
    }

    /** A read model's cursor stays at the last block that concerns its organisation. */
    private long lastBlockOfOursUpTo(long height) {
        return number("jitracecontrol", """
                SELECT COALESCE(MAX(a.height), 0) FROM block_audience a JOIN party p ON p.id = a.party
                JOIN party ours ON ours.id = p.id OR a.for_partners = 1 AND ours.tenant_id = p.organisation_id
                WHERE ours.organisation_id = '%s' AND a.height <= %d""".formatted(id(), height));
    }

    private long number(String database, String query) {
        try (Connection connection = site.connect(database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException("the read model of " + name + " cannot be read", e);
        }
    }

    /** The sign-in name. */
    public synchronized String user(String role) {
        if (!opened.contains(role)) {
            String invitation = "{\"login\":\"%s\",\"name\":\"%s\",\"roles\":[%s]}"
                    .formatted(login(role, name), role, Objects.requireNonNull(RIGHTS.get(role), role));
            JsonObject invited = ADMINISTRATOR.equals(RIGHTS.get(role))
                    ? createInSession(user(firstRole), "/api/v1/people/invitations", invitation)
                    : client(firstRole).done("/api/v1/people/invitations", invitation);
            accept(role, invited.getString("token"));
        }
        return login(role, name);
    }

    private void accept(String role, String invitation) {
        Client.withKey(site, "")
                .done(
                        "/api/v1/invitations/acceptances",
                        "{\"token\":\"%s\",\"password\":\"%s\"}".formatted(invitation, PASSWORD));
        opened.add(role);
    }

    /** A key with all rights of the role. */
    public synchronized String apiKey(String role) {
        String known = keys.get(role);
        if (known == null) {
            known = createKey(user(role));
            keys.put(role, known);
        }
        return known;
    }

    Client client(String role) {
        return Client.withKey(site, apiKey(role));
    }

    private String createKey(String login) {
        return createInSession(login, "/api/v1/people/keys", "{\"label\":\"tests\",\"scopes\":[\"ALL\"],\"days\":1}")
                .getString("key");
    }

    private JsonObject createInSession(String login, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site.url() + path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body));
        SignInForm.sessionHeaders(site, login, PASSWORD).forEach(request::header);
        try {
            HttpResponse<String> answer = site.send(request);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
            return (JsonObject) Client.read(answer.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
