package com.jitrace.app.web.rest.lives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Seeded lives of goods beside a simple model: the stock of each party agrees with it, and recalls reach exactly its items. */
class LivesOfGoodsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int LIVES = TestSize.of("lives.count", 1_000, 20);

    /** So many lives share a product, and take their steps at the same time. */
    private static final int GROUP = Math.min(50, LIVES / 2);

    private static final int ITEMS_PER_LIFE = 4;
    private static final int ROUNDS = 12;
    private static final int LOTS = 3;

    private final TestBrand brand = TestBrand.fresh("Lively");
    private final ApiClient admin = brand.admin;
    private final RandomGenerator random = new SplittableRandom(TestSeed.or(37));
    private final Map<String, ApiClient> parties = new LinkedHashMap<>(Map.of(brand.party, admin));
    private final List<Life> lives = new ArrayList<>();
    private final Map<Life.Step, Integer> steps = new EnumMap<>(Life.Step.class);

    /** The first half is built in at the start, the second is for repairs. */
    private final Batch cells = brand.issued(brand.product("Cell"), 2 * LIVES);

    @Test
    void stockAndRecallsAgreeWithTheModel() {
        List<String> partners = authorisePartners();
        IntStream.range(0, LIVES / GROUP).forEach(group -> release("Torch " + group, group * GROUP));
        for (int round = 1; round <= ROUNDS; round++) {
            IntStream.range(0, LIVES / GROUP)
                    .forEach(group -> stepAll(lives.subList(group * GROUP, (group + 1) * GROUP)));
            if (round == ROUNDS / 2) {
                end(partners.get(0), brand.party);
            } else if (round == ROUNDS - 2) {
                end(partners.get(1), partners.get(2));
            }
            parties.keySet()
                    .forEach(party -> assertThat(stock(party)).as("stock").isEqualTo(modelStock(party)));
        }
        assertThat(steps).containsOnlyKeys(Life.Step.values());

        previewsAgree();
        aStepThatTheModelMissedIsNoticed();
        recallsReachExactlyTheItemsOfTheModel();
        brand.assertRebuildsTheSame();
        System.out.printf("%,d lives agree with the model after these steps: %s%n", lives.size(), steps);
    }

    private List<String> authorisePartners() {
        List<TestPartner> partners =
                Stream.of("First", "Second", "Third").map(brand::newPartner).toList();
        List<String> all = partners.stream().map(partner -> partner.party).toList();
        for (TestPartner partner : partners) {
            partner.authorise(TestPartner.scope("receive", "ship", "pack", "unpack", "sell", "return", "correct"));
            List<String> others =
                    all.stream().filter(party -> !party.equals(partner.party)).toList();
            admin.post("partners/" + partner.party + "/addressees", Body.of("parties", others))
                    .expect(204);
            parties.put(partner.party, partner.distributor);
        }
        return all;
    }

    /** One group of lives. All products have lots of the same numbers, and the first item of each life has a cell. */
    private void release(String name, int firstLife) {
        Batch batch = brand.issued(brand.product(name), GROUP * ITEMS_PER_LIFE);
        admin.post(
                        "releases",
                        cells.items(firstLife, firstLife + GROUP - 1)
                                .and("lot", "C-" + name)
                                .in("DE-HH"))
                .expect(202);
        admin.post(
                        "releases",
                        cells.items(LIVES + firstLife, LIVES + firstLife + GROUP - 1)
                                .and("lot", "C-Spare")
                                .in("DE-HH"))
                .expect(202);
        List<ModelItem> items = IntStream.range(0, batch.codes().size())
                .mapToObj(index -> new ModelItem(batch, index, "L-" + random.nextInt(LOTS), brand.party))
                .toList();
        items.stream()
                .collect(Collectors.groupingBy(
                        item -> item.lot, TreeMap::new, Collectors.mapping(ModelItem::code, Collectors.toList())))
                .forEach((lot, codes) -> admin.record(
                        "releases", Body.of("codes", codes).and("lot", lot).in("DE-HH")));
        Body line = Body.of("part", cells.product()).and("quantity", 1).and("tracing", "PIECE");
        admin.post("assemblies/bills/" + batch.product(), Body.of("lines", List.of(line)))
                .expect(201);
        for (int life = 0; life < GROUP; life++) {
            List<ModelItem> own = items.subList(life * ITEMS_PER_LIFE, (life + 1) * ITEMS_PER_LIFE);
            own.getFirst().part = cells.code(firstLife + life);
            admin.post(
                            "assemblies",
                            Body.of("item", own.getFirst().code())
                                    .and("parts", List.of(own.getFirst().part))
                                    .in("DE-HH"))
                    .expect(202);
            lives.add(new Life(own, cells.code(LIVES + firstLife + life), random, brand.party, parties));
        }
        APPLICATION.settleAndPublish();
    }

    private void stepAll(List<Life> group) {
        List<Life.Sent> round =
                group.stream().flatMap(life -> life.step().stream()).toList();
        APPLICATION.settleAndPublish();
        for (Life.Sent sent : round) {
            steps.merge(sent.step(), 1, Integer::sum);
            for (JsonValue id : sent.reply().object().getJsonArray("submissions")) {
                JsonObject outcome = sent.by().read("submissions/" + id);
                assertThat(outcome.getString("state"))
                        .as("%s: %s", sent.step(), outcome)
                        .isEqualTo("FINAL");
            }
        }
    }

    private void end(String partner, String stockTo) {
        admin.record("tiers/" + partner + "/endings", Body.of("stockTo", stockTo));
        parties.remove(partner);
        lives.forEach(life -> life.partnerEnds(partner, stockTo));
    }

    private List<ModelItem> items(Predicate<ModelItem> wanted) {
        return lives.stream()
                .flatMap(life -> life.items.stream())
                .filter(wanted)
                .toList();
    }

    private Set<String> modelStock(String party) {
        return Stream.of(
                        items(item -> item.isInStock() && item.holder.equals(party)).stream()
                                .map(item -> "stock " + item),
                        items(item -> item.addressee.equals(party)).stream().map(item -> "incoming " + item),
                        items(item -> item.isUnderWay() && item.holder.equals(party)).stream()
                                .map(item -> "underWay " + item))
                .flatMap(Function.identity())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What the party's own list says, without cells. */
    private Set<String> stock(String party) {
        Set<String> found = new TreeSet<>();
        for (String next = "stock"; !next.isEmpty(); ) {
            Reply page = Objects.requireNonNull(parties.get(party)).get(next).expect(200);
            for (String list : List.of("stock", "incoming", "underWay")) {
                page.rows(list).stream()
                        .filter(row -> !row.getString("batch").equals(cells.ref()))
                        .forEach(row -> IntStream.rangeClosed(row.getInt("first"), row.getInt("last"))
                                .forEach(index -> found.add(list + " " + row.getString("batch") + "/" + index)));
            }
            next = page.header("Link").replaceAll("<.*/api/v1/([^>]*)>.*", "$1");
        }
        return found;
    }

    private void previewsAgree() {
        each(item -> item.batch.product())
                .forEach((product, items) -> previewAgrees(Body.of("product", product), items));
        each(item -> item.lot).forEach((lot, items) -> previewAgrees(Body.of("lot", lot), items));
        each(item -> item.box).forEach((box, items) -> previewAgrees(Body.of("unit", box), items));
    }

    private Map<String, List<ModelItem>> each(Function<ModelItem, String> name) {
        return items(item -> !name.apply(item).isEmpty()).stream().collect(Collectors.groupingBy(name));
    }

    private void previewAgrees(Body goods, List<ModelItem> items) {
        JsonObject reach = admin.post("recalls/simulations", goods).expect(200).object();
        Map<String, Long> held = new TreeMap<>();
        reach.getJsonObject("held").forEach((party, count) -> held.put(party, Long.valueOf(count.toString())));
        assertThat(List.of((long) reach.getInt("items"), (long) reach.getInt("onTheWay"), held))
                .as("%s", goods)
                .containsExactly(
                        (long) items.size(),
                        items.stream().filter(ModelItem::isUnderWay).count(),
                        items.stream()
                                .filter(ModelItem::isInStock)
                                .collect(Collectors.groupingBy(item -> item.holder, Collectors.counting())));
    }

    private void aStepThatTheModelMissedIsNoticed() {
        ModelItem item = items(ModelItem::isInStock).getFirst();
        Objects.requireNonNull(parties.get(item.holder))
                .record("sales", Body.codes(item.code()).in("DE-HH"));
        assertThat(stock(item.holder)).isNotEqualTo(modelStock(item.holder));
        assertThatThrownBy(this::previewsAgree).isInstanceOf(AssertionError.class);
        item.sold = true;
    }

    /** Each recall adds items to those before it. */
    private void recallsReachExactlyTheItemsOfTheModel() {
        Body words = Body.of("reason", "it overheats").and("remedy", "bring it back");
        String box = items(item -> !item.box.isEmpty() && !item.packed).getFirst().box;
        brand.approved("recalls", words.and("unit", box));
        Predicate<ModelItem> recalled = areRecalled(item -> item.box.equals(box));

        Set<String> spares = Set.copyOf(cells.codes().subList(LIVES, 2 * LIVES));
        admin.post("recalls/contents", words.and("of", "C-Spare"))
                .expect(202)
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString)
                .forEach(brand::approve);
        recalled = areRecalled(recalled.or(item -> spares.contains(item.part)));

        brand.approved("recalls", words.and("lot", "l－1"));
        recalled = areRecalled(recalled.or(item -> item.lot.equals("L-1")));

        String product = lives.getFirst().items.getFirst().batch.product();
        brand.approved("recalls", words.and("product", product));
        areRecalled(recalled.or(item -> item.batch.product().equals(product)));
    }

    private Predicate<ModelItem> areRecalled(Predicate<ModelItem> expected) {
        assertThat(items(item -> item.batch.state(item.index).equals("RECALLED")))
                .isEqualTo(items(expected));
        return expected;
    }
}
