package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Rights that the demo's brand gives before a backup and takes away after it. */
final class EndedRights {
    private static final String JSON = "application/json";
    private static final String AUTHORISATIONS = "/api/v1/partners/authorisations";
    private final String key;
    private final String invitation;
    private final String authorisation;

    EndedRights(BrandSite site) throws IOException, InterruptedException {
        Client brand = Client.of(site, "brand-admin");
        key = brand.done("/api/v1/people/keys", "{\"label\":\"leaked\",\"scopes\":[\"ALL\"],\"days\":1}")
                .getString("key");
        invitation = brand.done(
                        "/api/v1/people/invitations",
                        "{\"login\":\"withdrawn@demo\",\"name\":\"Withdrawn\",\"roles\":[\"BRAND_USER\"]}")
                .getString("token");
        authorisation = brand.get(AUTHORISATIONS).asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(one -> !one.getBoolean("revoked"))
                .findFirst()
                .orElseThrow()
                .getString("id");
        assertThat(status(site, key)).isEqualTo(200);
    }

    void end(BrandSite site) throws IOException, InterruptedException {
        Client brand = Client.of(site, "brand-admin");
        brand.awaitFinal((JsonObject) Client.read(send(brand, "DELETE", AUTHORISATIONS + "/" + authorisation)));
        send(
                brand,
                "DELETE",
                "/api/v1/people/keys/"
                        + Client.row(brand.get("/api/v1/people/keys"), "label", "leaked")
                                .getString("id"));
        send(brand, "DELETE", "/api/v1/people/invitations/withdrawn@demo");
        send(
                brand,
                "POST",
                "/api/v1/people/"
                        + Client.row(brand.get("/api/v1/people"), "login", site.user("brand-admin-2"))
                                .getString("id") + "/disablings");
    }

    void noneWorks(BrandSite site) throws IOException, InterruptedException {
        Client brand = Client.of(site, "brand-admin");
        assertThat(status(site, key)).isEqualTo(401);
        assertThat(status(site, site.apiKey("brand-admin-2"))).isEqualTo(401);
        assertThat(site.send(new SignInForm(site).request(site.user("brand-admin-2"), site.password("brand-admin-2")))
                        .headers()
                        .firstValue("Location"))
                .isEmpty();
        assertThat(Client.withKey(site, "")
                        .send(
                                "POST",
                                "/api/v1/invitations/acceptances",
                                JSON,
                                "{\"token\":\"%s\",\"password\":\"%s\"}".formatted(invitation, Team.PASSWORD))
                        .statusCode())
                .isEqualTo(422);
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(2),
                        () -> Client.row(brand.get(AUTHORISATIONS), "id", authorisation)
                                .getBoolean("revoked")))
                .isTrue();
    }

    static int status(BrandSite site, String key) throws IOException, InterruptedException {
        return Client.withKey(site, key)
                .send("GET", "/api/v1/products", JSON, "")
                .statusCode();
    }

    private static String send(Client client, String method, String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = client.send(method, path, JSON, "");
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 204);
        return answer.body();
    }
}
