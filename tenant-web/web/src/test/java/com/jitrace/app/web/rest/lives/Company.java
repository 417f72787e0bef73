package com.jitrace.app.web.rest.lives;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A new brand in the real product, with its partners, a pack, an own rule, and one batch of each product that its stories share. */
final class Company {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String RULES = """
            {"format":1,"steps":[{"id":"bench","label":"Bench test",
              "fields":[{"id":"bar","type":"number","unit":"bar","label":"Pressure","min":"16"}]}],
            "rules":[
             {"id":"onward","at":["ship","sell"],"effect":"stop","text":"It failed its test.",
              "when":[["item.name","is","Motor"],["last.bench.passed","is","no"],["step.back","is","no"]]},
             {"id":"page","at":["verdict"],"effect":"stop","text":"It failed its test.",
              "when":[["item.name","is","Motor"],["last.bench.passed","is","no"]]}],
            "page":["last.bench.passed"]}""";

    final TestBrand brand = TestBrand.fresh("Lively");
    private final Map<Party, TestPartner> partners = new EnumMap<>(Party.class);
    private final Map<Party, String> ids = new EnumMap<>(Map.of(Party.BRAND, brand.party, Party.NOBODY, ""));
    private final Map<Kind, TestSupply> supplies = new EnumMap<>(Kind.class);
    private final Map<Kind, Batch> batches = new EnumMap<>(Kind.class);
    private final Instant start;

    Company(int stories) {
        brand.allowCodesInEpcis();
        admitPartners();
        batches.put(Kind.MOTOR, brand.issued(brand.product("Motor"), stories * Kind.MOTOR.itemsPerStory));
        batches.put(Kind.CHARGER, brand.issued(brand.product("Charger"), stories * Kind.CHARGER.itemsPerStory));
        for (Kind part : List.of(Kind.SHAFT, Kind.GEAR, Kind.MAGNET)) {
            supplies.put(part, TestSupply.drawn(brand, partner(part.maker), stories * part.itemsPerStory));
            batches.put(part, supply(part).parts());
        }
        brand.admin
                .post(
                        "assemblies/bills/" + batch(Kind.MOTOR).product(),
                        Body.of("lines", List.of(billLine(Kind.SHAFT, "LOT"), billLine(Kind.GEAR, "PIECE"))))
                .expect(201);
        brand.admin.post("packs/bike", Body.of("enabled", true)).expect(200);
        brand.admin.record(
                "products",
                Body.of("gtin", batch(Kind.CHARGER).gtin())
                        .and("name", "Charger")
                        .and("attributes", Body.of("bike.frame", "steel")));
        TestRules.publish(brand.organisation.person(Role.BRAND_ADMIN), RULES);
        start = APPLICATION.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private void admitPartners() {
        for (Party party : List.of(Party.WHOLESALER, Party.SHOP, Party.FORGE, Party.FOUNDRY)) {
            partners.put(party, brand.newPartner(party.name()));
            ids.put(party, partner(party).party);
        }
        Map.of(Party.WHOLESALER, Party.SHOP, Party.SHOP, Party.WHOLESALER).forEach((party, other) -> {
            partner(party)
                    .authorise(TestPartner.scope(
                            "receive", "ship", "pack", "unpack", "sell", "return", "observe", "correct"));
            brand.admin
                    .post("partners/" + id(party) + "/addressees", Body.of("parties", List.of(id(other))))
                    .expect(204);
        });
        Body dealer = Body.of("name", "Dealer").and("preset", "DISTRIBUTOR").and("places", List.of("DE"));
        ids.put(Party.DEALER, brand.admin.record("tiers", dealer).getString("party"));
    }

    private Body billLine(Kind part, String tracing) {
        return Body.of("part", batch(part).product()).and("quantity", 1).and("tracing", tracing);
    }

    Batch batch(Kind kind) {
        return Objects.requireNonNull(batches.get(kind));
    }

    TestSupply supply(Kind part) {
        return Objects.requireNonNull(supplies.get(part));
    }

    TestPartner partner(Party party) {
        return Objects.requireNonNull(partners.get(party), party.name());
    }

    /** The party's id on the chain. */
    String id(Party party) {
        return Objects.requireNonNull(ids.get(party));
    }

    Party party(String id) {
        return Stream.of(Party.values())
                .filter(party -> id(party).equals(id))
                .findFirst()
                .orElseThrow();
    }

    ApiClient client(Party party) {
        return party == Party.BRAND ? brand.admin : partner(party).distributor;
    }

    /** Runs a use case as a person of this party. */
    <T> T as(Party party, Supplier<T> work) {
        return party == Party.BRAND
                ? brand.organisation.as(Role.BRAND_ADMIN, work)
                : partner(party).organisation.as(Role.DISTRIBUTOR, work);
    }

    Instant minute(int minutesFromStart) {
        return start.plus(Duration.ofMinutes(minutesFromStart));
    }

    void begin(int turn) {
        APPLICATION.clock().move(Duration.between(APPLICATION.clock().instant(), minute(turn * Step.TURN_MINUTES)));
        APPLICATION.settleAndPublish();
    }

    /** The answer at this path, and those that its links lead to. */
    static Stream<Reply> pages(ApiClient reader, String path) {
        Stream.Builder<Reply> pages = Stream.builder();
        for (String next = path; !next.isEmpty(); ) {
            Reply page = reader.get(next).expect(200);
            pages.add(page);
            next = page.header("Link").replaceAll("^<(http://[^/]*)?|>.*", "");
        }
        return pages.build();
    }
}
