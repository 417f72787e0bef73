package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.webhook.NewWebhookMessage;
import com.jitrace.app.exchange.webhook.WebhookMessageQueue;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.organisation.signon.FakeProvider;
import com.jitrace.app.organisation.signon.IdentityProvider;
import com.jitrace.app.organisation.signon.IdentityProviderException;
import com.jitrace.app.organisation.signon.IdentityProviderKind;
import com.jitrace.app.organisation.signon.SignOnService;
import com.jitrace.app.organisation.signon.SignOnSettingsService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Sets up each way to act for a brand, in the name of one new administrator and, where REST can do it, with one API key. */
final class WaysToAct implements AutoCloseable {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String HOOK_SECRET = "a-secret-of-more-than-24-characters";

    /** @param works uses it as its holder would */
    record Way(String name, BooleanSupplier works, Runnable withdraw) {}

    final TestBrand brand;
    final SignedInUser person;
    final String keyId;
    final List<Way> all;
    private final ApiClient key;
    private final TestReceiver receiver = new TestReceiver();

    /** @param passport the GTIN of a product that has one */
    WaysToAct(TestBrand brand, String passport) {
        this.brand = brand;
        person = brand.organisation.anotherPerson(Role.BRAND_ADMIN);
        key = ApiClient.of(person);
        keyId = idOfKey("test");
        all = List.of(
                session(),
                keyOfKey(),
                passwordLink(),
                invitation(),
                grant(passport),
                provider(),
                webhook(),
                subscription(),
                route(),
                support(),
                ofKey("key", key, keyId));
    }

    private Way session() {
        String secret = person.accountId();
        UserSessionStore kept = APPLICATION.the(UserSessionStore.class);
        int version = APPLICATION
                .the(AccountService.class)
                .standing(person.accountId())
                .orElseThrow()
                .version();
        kept.keep(
                SecretTokens.sha256(secret),
                new UserSessionStore.Kept(
                        person.accountId(), version, APPLICATION.clock().millis()));
        SessionGuard sessions = APPLICATION.the(SessionGuard.class);
        return new Way(
                "session",
                () -> sessions.resume(requestWith(new Cookie(sessions.cookieName(), secret)))
                        .isPresent(),
                () -> kept.end(SecretTokens.sha256(secret)));
    }

    /** As it arrives at a web node that does not have the session yet. */
    private static HttpServletRequest requestWith(Cookie cookie) {
        Map<Object, Object> attributes = new HashMap<>();
        HttpSession session = FakeWeb.fake(HttpSession.class, (proxy, called, arguments) -> switch (called.getName()) {
            case "setAttribute" -> attributes.put(arguments[0], arguments[1]);
            case "getAttribute" -> attributes.get(arguments[0]);
            default -> APPLICATION.clock().millis();
        });
        return FakeWeb.fake(HttpServletRequest.class, (proxy, called, arguments) -> {
            if (called.getName().equals("getCookies")) {
                return new Cookie[] {cookie};
            }
            return (boolean) arguments[0] || !attributes.isEmpty() ? session : null;
        });
    }

    private Way keyOfKey() {
        String secret = made(
                        "people/keys",
                        Body.of("label", "made").and("scopes", List.of("ALL")).and("days", 366))
                .getString("key");
        return ofKey(
                "key made with the key", ApiClient.VISITOR.with("Authorization", "Bearer " + secret), idOfKey("made"));
    }

    private Way ofKey(String name, ApiClient client, String id) {
        return new Way(
                name,
                () -> client.get("people/access").status() == 200,
                () -> brand.admin.send("POST", "people/keys/" + id + "/revocations"));
    }

    private Way passwordLink() {
        String path = "password-links/accounts/"
                + brand.organisation.person(Role.CLERK).accountId();
        String token = token(
                ApiClient.inNewSession(person).send("POST", path).expect(201).object());
        return new Way(
                "password link",
                () -> APPLICATION.the(PasswordLinkService.class).login(token).isPresent(),
                () -> ApiClient.inNewSession(brand.organisation.person(Role.BRAND_ADMIN))
                        .send("POST", path));
    }

    static String token(JsonObject passwordLink) {
        return passwordLink.getString("page").replaceFirst(".*#", "");
    }

    private Way invitation() {
        String login = "guest-" + person.accountId();
        String token = made(
                        "people/invitations",
                        Body.of("login", login).and("name", "Guest").and("roles", List.of("BRAND_USER")))
                .getString("token");
        return new Way(
                "invitation",
                () -> APPLICATION.the(InvitationService.class).look(token).isPresent(),
                deleting("people/invitations/" + login));
    }

    private Way grant(String passport) {
        JsonObject grant = made(
                "passport-grants",
                Body.of("holder", "Workshop").and("audience", "AUTHORITY").and("days", 365));
        ApiClient holder = ApiClient.VISITOR.with("X-JiTrace-Passport-Key", grant.getString("token"));
        return new Way(
                "passport grant",
                () -> holder.get("dpps/" + passport).status() == 200,
                deleting("passport-grants/" + grant.getString("id")));
    }

    private Way provider() {
        saveProvider(person);
        return new Way(
                "provider",
                this::signsOn,
                () -> brand.organisation.as(Role.BRAND_ADMIN, () -> {
                    APPLICATION.the(SignOnSettingsService.class).disconnect();
                    return true;
                }));
    }

    static void saveProvider(SignedInUser admin) {
        IdentityProvider provider = new IdentityProvider(
                IdentityProviderKind.OTHER,
                APPLICATION.the(FakeProvider.class).issuer(),
                "jitrace",
                "secret",
                "",
                "",
                Map.of(Role.BRAND_ADMIN, "heads"));
        assertThat(APPLICATION.as(
                        admin,
                        () -> APPLICATION.the(SignOnSettingsService.class).connect(provider)))
                .isEmpty();
    }

    private boolean signsOn() {
        try {
            return APPLICATION
                    .the(FakeProvider.class)
                    .signIn(APPLICATION.the(SignOnService.class), person.organisation(), "heads")
                    .has(Role.BRAND_ADMIN);
        } catch (IdentityProviderException refused) {
            assertThat(refused.reason())
                    .isIn(IdentityProviderException.Reason.UNCONFIRMED, IdentityProviderException.Reason.NONE);
            return false;
        }
    }

    private Way webhook() {
        return receiving(
                "webhook",
                made("webhooks", Body.of("url", receiver.url()).and("types", List.of("vouchers.used-up")))
                        .getString("id"));
    }

    private Way subscription() {
        String name = "q" + person.accountId();
        made("/epcis/queries", Body.of("name", name).and("query", Body.of("EQ_bizStep", List.of("destroying"))));
        return receiving(
                "EPCIS subscription",
                made(
                                "/epcis/queries/" + name + "/subscriptions",
                                Body.of("dest", receiver.url()).and("stream", true))
                        .getString("subscriptionID"));
    }

    private Way receiving(String name, String id) {
        return new Way(
                name,
                () -> {
                    String body = APPLICATION.the(IdGenerator.class).next();
                    APPLICATION
                            .the(Databases.class)
                            .inTransaction(
                                    person.organisation(),
                                    () -> APPLICATION
                                            .the(WebhookMessageQueue.class)
                                            .add(id, new NewWebhookMessage("probe", body, body, Map.of())));
                    APPLICATION.sendWebhooks();
                    return receiver.take().stream().anyMatch(call -> call.body().equals(body));
                },
                deleting("webhooks/" + id));
    }

    private Way route() {
        JsonObject route = key.read(
                "routes/" + key.post("routes", routeForm()).expect(200).object().getString("id"));
        ApiClient sender = ApiClient.VISITOR.with("X-JiTrace-Secret", HOOK_SECRET);
        return new Way(
                "route",
                () -> !Set.of(404, 503)
                        .contains(sender.send("POST", route.getString("address"), "text/csv", "code")
                                .status()),
                deleting("routes/" + route.getString("id")));
    }

    static Body routeForm() {
        return Body.of("name", "Till")
                .and("connector", "tables-in")
                .and("place", "HOOK")
                .and("settings", Body.of("hook-secret", HOOK_SECRET));
    }

    private Way support() {
        key.post("support-access", Body.of("hours", 24)).expect(200);
        return new Way(
                "support access",
                () -> ApiClient.of(TestOrganisation.operator(APPLICATION).person(Role.OPERATOR))
                                .with("X-JiTrace-Support", person.organisationId())
                                .get("products")
                                .status()
                        == 200,
                deleting("support-access"));
    }

    private JsonObject made(String path, Body body) {
        return key.post(path, body).expect(201).object();
    }

    private Runnable deleting(String path) {
        return () -> brand.admin.send("DELETE", path);
    }

    private String idOfKey(String label) {
        return key.list("people/keys").stream()
                .filter(one -> one.getString("label").equals(label))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }

    List<String> working() {
        return all.stream()
                .filter(way -> way.works().getAsBoolean())
                .map(Way::name)
                .toList();
    }

    @Override
    public void close() {
        if (!APPLICATION.the(OrganisationDirectory.class).hasEnded(person.organisation())) {
            all.forEach(way -> way.withdraw().run());
        }
        receiver.close();
    }
}
