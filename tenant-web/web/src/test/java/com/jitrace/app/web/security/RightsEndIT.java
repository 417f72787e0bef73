package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.tier.PartnershipEndService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each way to act, against each way in which its reason ends. A restore is tested by {@code AccessAfterRestoreIT}. */
class RightsEndIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Duration BEYOND_ALL_TERMS = Duration.ofDays(367);

    /** @param staying the ways that have another reason */
    private record Ending(String name, Consumer<WaysToAct> happen, Set<String> staying) {}

    private static final List<Ending> ENDINGS = List.of(
            new Ending("disabled", ways -> change(ways, "disablings"), Set.of()),
            new Ending(
                    "re-enabled",
                    ways -> {
                        change(ways, "disablings");
                        change(ways, "enablings");
                    },
                    Set.of()),
            new Ending("demoted", ways -> giveRole(ways, Role.BRAND_USER), Set.of()),
            // a key has the present roles of its account
            new Ending(
                    "re-promoted",
                    ways -> {
                        giveRole(ways, Role.BRAND_USER);
                        giveRole(ways, Role.BRAND_ADMIN);
                    },
                    Set.of("key", "key made with the key")),
            new Ending("reset", RightsEndIT::reset, Set.of()),
            // these are not made with a key
            new Ending(
                    "key revoked",
                    ways -> ways.brand
                            .admin
                            .send("POST", "people/keys/" + ways.keyId + "/revocations")
                            .expect(204),
                    Set.of("session", "provider", "password link")),
            // a provider has no term
            new Ending("expired", ways -> APPLICATION.clock().move(BEYOND_ALL_TERMS), Set.of("provider")),
            // authorities must be able to read a passport when its maker is gone
            new Ending("brand left", RightsEndIT::leave, Set.of("passport grant")));

    private final TestBrand brand = TestBrand.fresh("Rights");

    @Test
    void nothingOutlivesItsReason() {
        String passport = passport();
        Map<String, List<String>> matrix = new LinkedHashMap<>();
        matrix.put(
                "",
                Stream.concat(Stream.of("withdrawn"), ENDINGS.stream().map(Ending::name))
                        .toList());
        try (WaysToAct ways = new WaysToAct(brand, passport)) {
            for (WaysToAct.Way way : ways.all) {
                assertThat(way.works().getAsBoolean()).as(way.name()).isTrue();
                way.withdraw().run();
                matrix.put(way.name(), new ArrayList<>(List.of(cell(way.works().getAsBoolean(), false))));
            }
        }
        for (Ending ending : ENDINGS) {
            long before = APPLICATION.clock().millis();
            try (WaysToAct ways = new WaysToAct(brand, passport)) {
                assertThat(ways.working()).hasSameSizeAs(ways.all);
                ending.happen().accept(ways);
                try {
                    ways.all.forEach(way -> Objects.requireNonNull(matrix.get(way.name()))
                            .add(cell(
                                    way.works().getAsBoolean(), ending.staying().contains(way.name()))));
                } finally {
                    APPLICATION
                            .clock()
                            .move(Duration.ofMillis(before - APPLICATION.clock().millis()));
                }
            }
        }
        matrix.forEach((way, cells) -> System.out.printf(
                "rights: %-22s%s%n",
                way, cells.stream().map(cell -> String.format("%-12s", cell)).collect(Collectors.joining())));
        assertThat(matrix)
                .isNotEmpty()
                .allSatisfy((way, cells) -> assertThat(cells).as(way).doesNotContain("OUTLIVES", "LOST"));
    }

    private static String cell(boolean works, boolean hasAnotherReason) {
        if (hasAnotherReason) {
            return works ? "stays" : "LOST";
        }
        return works ? "OUTLIVES" : "ends";
    }

    @Test
    void aRotationEndsNothingAndAfterAResetAnotherAdministratorIsToldAndTakesOver() {
        try (WaysToAct ways = new WaysToAct(brand, passport())) {
            ApiClient.of(ways.person)
                    .send("POST", "people/keys/" + ways.keyId + "/rotations")
                    .expect(201);
            brand.admin
                    .send("POST", "people/keys/" + ways.keyId + "/revocations")
                    .expect(204);
            assertThat(ways.working()).hasSize(ways.all.size() - 1).doesNotContain("key");

            reset(ways);
            assertThat(ways.working()).isEmpty();
            assertThat(brand.secondAdmin.get("notices").text())
                    .contains(
                            "security.link",
                            "security.provider-unconfirmed",
                            "security.grants-unconfirmed",
                            "webhook.switched-off");
            JsonObject grant = brand.admin.list("passport-grants").getFirst();
            assertThat(grant.getBoolean("suspended")).isTrue();
            String confirmation = "passport-grants/" + grant.getString("id") + "/confirmations";
            TestBrand.shared().admin.send("POST", confirmation).expect(404);
            brand.admin.send("POST", confirmation).expect(204);
            brand.admin
                    .list("webhooks")
                    .forEach(one -> brand.admin
                            .send("POST", "webhooks/" + one.getString("id") + "/enablings")
                            .expect(204));
            brand.admin
                    .post(
                            "routes",
                            WaysToAct.routeForm()
                                    .and(
                                            "id",
                                            brand.admin
                                                    .list("routes")
                                                    .getFirst()
                                                    .getString("id")))
                    .expect(200);
            WaysToAct.saveProvider(brand.organisation.person(Role.BRAND_ADMIN));
            assertThat(ways.working())
                    .containsExactly("passport grant", "provider", "webhook", "EPCIS subscription", "route");
        }
    }

    @Test
    void aPartnerSellsNothingAfterItsAuthorisationOrPartnership() {
        TestPartner partner = brand.newPartner("Dismissed");
        Map<String, Runnable> endings = Map.of(
                "authorisation revoked",
                partner::revokeAll,
                "partnership ended",
                () -> brand.organisation.as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION
                                .the(PartnershipEndService.class)
                                .end(new PartyId(partner.party), PartyId.NONE)));
        endings.forEach((name, ending) -> {
            partner.authorise(TestPartner.scope("receive", "sell"));
            Batch goods = brand.released(brand.product(name), 2);
            partner.holds(goods.all());
            partner.distributor.record("sales", Body.codes(goods.code(0)).in(TestPartner.REGION));
            ending.run();
            APPLICATION.settleAndPublish();
            List<String> faults = partner.distributor
                    .post("sales", Body.codes(goods.code(1)).in(TestPartner.REGION))
                    .faults();
            System.out.println("rights: a partner's sale, " + name + ": " + faults);
            assertThat(faults).containsExactly("refusal.AUTH_REVOKED");
        });
    }

    private String passport() {
        brand.admin.post("packs/battery", Body.of("enabled", true)).expect(200);
        String gtin = brand.issued(brand.product("Battery"), 1).gtin();
        brand.organisation.as(
                Role.BRAND_USER, () -> APPLICATION.the(PassportService.class).writeExample("battery", gtin));
        APPLICATION.settleAndPublish();
        return gtin;
    }

    private static void change(WaysToAct ways, String step) {
        administrator(ways)
                .send("POST", "people/" + ways.person.accountId() + "/" + step)
                .expect(204);
    }

    private static void giveRole(WaysToAct ways, Role role) {
        administrator(ways)
                .post("people/" + ways.person.accountId() + "/roles", Body.of("roles", List.of(role.name())))
                .expect(204);
    }

    private static void reset(WaysToAct ways) {
        JsonObject link = administrator(ways)
                .send("POST", "password-links/accounts/" + ways.person.accountId())
                .expect(201)
                .object();
        APPLICATION.the(PasswordLinkService.class).choose(WaysToAct.token(link), TestPeople.PASSWORD);
    }

    private static ApiClient administrator(WaysToAct ways) {
        return ApiClient.inNewSession(ways.brand.organisation.person(Role.BRAND_ADMIN));
    }

    private static void leave(WaysToAct ways) {
        ways.brand.organisation.leave();
    }
}
