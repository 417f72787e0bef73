package com.jitrace.app.web.epcis;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Two brands that compete, and their partners. Only the first brand lets the shared distributor read codes. */
final class Rivals {
    static final String OWN_GLN = "4006381000017";
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** @param party for the brand that has admitted it */
    record Company(String name, SignedInUser person, String party, ApiClient client) {
        List<String> notifications() {
            return client.list("notices").stream()
                    .map(one -> one.getString("kind"))
                    .toList();
        }
    }

    record Offer(TestBrand brand, String party) {}

    final TestBrand first = TestBrand.fresh("First");
    final TestBrand second = TestBrand.fresh("Second");
    final Company distributor = admit(first.admin, form("DISTRIBUTOR"));
    final Company shop = admit(first.admin, form("SHOP"));
    final Company printer = admit(first.admin, form("PRINTER"));
    final Company dismissed = admit(first.admin, form("SHOP"));
    final String distributorOfSecond = offer(second, distributor.person(), "DISTRIBUTOR");
    final Batch sentToDismissed = first.released(first.product("Old stock"), 2);

    private @Nullable Offer unwanted;

    Rivals() {
        distributor.client().post("sites", site("Harbour", "DE-HH", OWN_GLN)).expect(200);
        distributor
                .client()
                .post("partnerships/" + distributorOfSecond + "/acceptances", Body.EMPTY)
                .expect(204);
        letReadCodes(distributor);
        letReadCodes(dismissed);
        first.admin.record("shipments", sentToDismissed.all().and("to", dismissed.party()));
        first.admin.record("tiers/" + dismissed.party() + "/endings", Body.EMPTY);
    }

    static Body form(String preset) {
        return Body.of("preset", preset).and("places", List.of("*"));
    }

    static Body site(String name, String region, String gln) {
        return Body.of("name", name).and("kind", "SHOP").and("gln", gln).in(region);
    }

    static Company admit(ApiClient patron, Body form) {
        int number = NUMBERS.incrementAndGet();
        String name = "Rival trade " + number;
        String login = "office@rival-" + number;
        JsonObject admitted = patron.record("tiers", form.and("name", name).and("login", login));
        TestApplication application = TestApplication.running();
        application.the(InvitationService.class).accept(admitted.getString("token"), "tea from the seventh hill");
        SignedInUser person =
                application.the(AccountService.class).byLogin(login).orElseThrow();
        return new Company(name, person, admitted.getString("party"), ApiClient.of(person));
    }

    /** Returns the party that this person's organisation gets for the brand. */
    static String offer(TestBrand brand, SignedInUser person, String preset) {
        return brand.admin
                .record("tiers", form(preset).and("organisation", person.organisationId()))
                .getString("party");
    }

    /** A third brand's offer to the distributor; it is made again after each time that it was declined. */
    Offer unwantedOffer() {
        if (unwanted == null) {
            TestBrand third = TestBrand.fresh("Unwanted");
            unwanted = new Offer(third, offer(third, distributor.person(), "DISTRIBUTOR"));
        } else {
            unwanted.brand()
                    .admin
                    .record("partners/" + unwanted.party() + "/authorisations", TestPartner.scope("receive"));
        }
        return unwanted;
    }

    void letReadCodes(Company partner) {
        first.approve(first.admin
                .post("tiers/" + partner.party() + "/code-access", Body.EMPTY)
                .expect(202)
                .object()
                .getString("approval"));
    }

    /** Sends one document through a new route, and returns the route's receipts. */
    static Reply byRoute(ApiClient owner, String connector, Body settings, String type, String document) {
        String secret = "a-secret-of-more-than-24-characters";
        String path = "routes/"
                + owner.post(
                                "routes",
                                Body.of("name", "Route " + NUMBERS.incrementAndGet())
                                        .and("connector", connector)
                                        .and("place", "HOOK")
                                        .and("settings", settings.and("hook-secret", secret)))
                        .expect(200)
                        .object()
                        .getString("id");
        JsonObject route = owner.read(path);
        ApiClient.VISITOR.with("X-JiTrace-Secret", secret).send("POST", route.getString("address"), type, document);
        TestApplication.running().settleAndPublish();
        Reply receipts = owner.get(path + "/receipts").expect(200);
        owner.send("DELETE", "people/keys/" + route.getString("key"));
        owner.send("DELETE", path).expect(204);
        return receipts;
    }
}
