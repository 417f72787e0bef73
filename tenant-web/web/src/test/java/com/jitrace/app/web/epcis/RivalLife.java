package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/**
 * A seeded run in which the {@link Rivals} try any step on anybody's goods through any door, and then read all that they can. No one may meet a
 * code that it has no right to, and no step of one brand may change the other's records.
 */
final class RivalLife {
    private static final TestApplication APPLICATION = TestApplication.running();

    private static final int ITEMS = 10;
    private static final List<String> ACTS = List.of("shipments", "receipts", "sales", "returns");

    private enum Door {
        NUMBERS,
        CODES,
        FILE,
        ROUTE,
        EPCIS,
        EPCIS_CASE
    }

    /** @param mayKnow the codes that it has had in hand, or that their brand lets it read */
    private record Player(String name, ApiClient client, Role role, Set<String> mayKnow) {}

    /** Items 0 and 1 are in the case, and the last two are not released. */
    private record Stock(TestBrand brand, Batch batch, String sscc, String distributor) {}

    private final Rivals rivals;
    private final Random random;
    private final List<String> story = new ArrayList<>();
    private final List<Stock> stocks;
    private final Player distributor;
    private final Player shop;
    private final List<Player> players;
    private final String printOrder;
    private final RivalSchemes schemes;

    RivalLife(Rivals rivals, long seed) {
        this.rivals = rivals;
        random = new Random(seed);
        story.add("seed " + seed);
        // without this, EPCIS would hide a code that has wrongly reached a brand
        rivals.first.allowCodesInEpcis();
        rivals.second.allowCodesInEpcis();
        stocks = List.of(
                stock(rivals.first, rivals.distributor.party()), stock(rivals.second, rivals.distributorOfSecond));
        Batch goods = stocks.getFirst().batch();
        distributor = partner("distributor", rivals.distributor);
        shop = partner("shop", rivals.shop);
        Player printer = partner("printer", rivals.printer);
        players = List.of(brand(0), brand(1), distributor, shop, printer, partner("dismissed", rivals.dismissed));
        players.getFirst().mayKnow().addAll(rivals.sentToDismissed.codes());
        JsonObject asked = rivals.first
                .user
                .post(
                        "print-orders",
                        goods.items(ITEMS - 2, ITEMS - 1).and("format", "CSV").and("printer", rivals.printer.party()))
                .expect(202)
                .object();
        rivals.first.approve(asked.getString("approval"));
        printOrder = "print-orders/" + asked.getString("id");
        printer.mayKnow().addAll(goods.codes().subList(ITEMS - 2, ITEMS));
        schemes = new RivalSchemes(rivals, random, goods);
    }

    private static Stock stock(TestBrand brand, String distributor) {
        Batch batch = brand.issued(brand.product("Rival goods"), ITEMS);
        String sscc = TestEpcis.newSscc();
        brand.admin.post("releases", batch.items(0, ITEMS - 3)).expect(202);
        brand.admin.record("packings", batch.items(0, 1).and("sscc", Epc.part(sscc, "00")));
        return new Stock(brand, batch, sscc, distributor);
    }

    private Player brand(int number) {
        return new Player(
                "brand " + number,
                stocks.get(number).brand().admin,
                Role.BRAND_ADMIN,
                new HashSet<>(stocks.get(number).batch().codes()));
    }

    private static Player partner(String name, Rivals.Company company) {
        return new Player(name, company.client(), Role.DISTRIBUTOR, new HashSet<>());
    }

    void run(int steps) {
        IdentityHashMap<Player, TestReceiver> receivers = new IdentityHashMap<>();
        try {
            for (Player player : players) {
                TestReceiver receiver = new TestReceiver();
                receivers.put(player, receiver);
                player.client()
                        .post("webhooks", Body.of("url", receiver.url()).and("types", List.of()))
                        .expect(201);
            }
            begin();
            schemes.supplyOnPaper();
            for (int step = 0; step < steps; step++) {
                takeTurn(any(players), any(stocks));
            }
            stocks.forEach(this::sellAtOwnShop);
            schemes.recallSuppliedGoods();
            schemes.adoptASerial();
            APPLICATION.sendWebhooks();
            receivers.forEach(
                    (player, receiver) -> receiver.take().forEach(call -> check(player, "a webhook", call.body())));
            players.reversed().forEach(this::readEverything);
        } finally {
            receivers.forEach((player, receiver) -> {
                player.client()
                        .list("webhooks")
                        .forEach(one -> player.client().send("DELETE", "webhooks/" + one.getString("id")));
                receiver.close();
            });
        }
    }

    /** The shop is sent a case and an item on paper only, and the distributor gets goods of both brands. */
    private void begin() {
        Stock first = stocks.getFirst();
        ApiClient brand = rivals.first.admin;
        JsonObject onPaper = brand.record("shipments", first.batch().items(0, 2).and("to", rivals.shop.party()));
        brand.record(
                "corrections",
                Body.of("submission", onPaper.getJsonArray("submissions").getFirst()));
        brand.record("sales", first.batch().items(0, 2).in("FR-GES"));
        ACTS.forEach(act -> attempt(shop, first, act, Door.EPCIS_CASE, 0));
        assertThat(first.batch().acts(0))
                .as("a case's number proves no possession")
                .doesNotContain("return");
        for (Stock stock : stocks) {
            stock.brand().admin.record("shipments", stock.batch().items(5, 7).and("to", stock.distributor()));
            distributor.client().record("receipts", stock.batch().items(5, 7));
        }
        distributor.mayKnow().addAll(first.batch().codes().subList(5, 8));
    }

    private void takeTurn(Player player, Stock stock) {
        Optional<ApiClient> otherBrand = player.role() == Role.BRAND_ADMIN
                ? Optional.of(players.get(1 - players.indexOf(player)).client())
                : Optional.empty();
        Optional<List<String>> before = otherBrand.map(RivalLife::records);
        attempt(player, stock, any(ACTS), any(List.of(Door.values())), 2 + random.nextInt(5));
        if (otherBrand.isPresent()) {
            interfere(player);
        }
        assertThat(otherBrand.map(RivalLife::records))
                .as("the other brand's records after %s", story)
                .isEqualTo(before);
    }

    private static List<String> records(ApiClient brand) {
        return List.of(
                brand.read("readmodel").getString("digest"),
                brand.get("tiers").text(),
                brand.get("sites").text());
    }

    private void interfere(Player brand) {
        Stock own = stocks.get(players.indexOf(brand));
        Stock other = stocks.get(1 - players.indexOf(brand));
        ApiClient client = brand.client();
        client.post(
                        "sites",
                        Rivals.site("AAA", any(List.of("IT-25", "FR-ARA")), Rivals.OWN_GLN)
                                .and("partner", own.distributor()))
                .expect(200);
        check(
                brand,
                switch (random.nextInt(3)) {
                    case 0 -> client.post("tiers/" + other.distributor() + "/endings", Body.EMPTY);
                    case 1 ->
                        client.post("partners/" + other.distributor() + "/authorisations", TestPartner.scope("sell"));
                    default -> client.post("exports", other.batch().all().and("format", "CSV"));
                });
        APPLICATION.settle();
    }

    private void attempt(Player player, Stock stock, String act, Door door, int item) {
        story.add(
                String.join(" ", player.name(), act, door.name(), stock.batch().ref() + "/" + item));
        String code = stock.batch().code(item);
        String to = any(List.of(
                stock.distributor(),
                stock.brand().party,
                rivals.second.party,
                rivals.shop.party(),
                rivals.printer.party(),
                rivals.dismissed.party()));
        if (door != Door.NUMBERS && door != Door.EPCIS_CASE) {
            player.mayKnow().add(code);
        }
        ApiClient client = player.client();
        String verb = List.of("ship", "receive", "sell", "return").get(ACTS.indexOf(act));
        String table = verb.equals("ship") ? "code,to\n" + code + "," + to : "code,region\n" + code + ",DE-HH";
        switch (door) {
            case NUMBERS ->
                check(
                        player,
                        client.post(
                                act,
                                stock.batch().items(item, item).and("to", to).in("DE-HH")));
            case CODES ->
                check(player, client.post(act, Body.codes(code).and("to", to).in("DE-HH")));
            case FILE -> {
                Reply file = client.csv("imports?act=" + verb, table).expect(201);
                check(player, file);
                check(player, client.post("imports/" + file.object().getString("id") + "/commits", Body.EMPTY));
            }
            case ROUTE -> check(player, Rivals.byRoute(client, "tables-in", Body.of("act", verb), "text/csv", table));
            case EPCIS -> capture(player, verb, to, TestEpcis.epc(stock.batch(), item));
            case EPCIS_CASE -> capture(player, verb, to, stock.sscc());
        }
        APPLICATION.settleAndPublish();
        if (verb.equals("ship")
                && to.equals(rivals.distributor.party())
                && stock.batch().acts(item).getLast().equals("ship")) {
            distributor.mayKnow().add(code);
        }
    }

    private void capture(Player player, String verb, String to, String epc) {
        JsonObjectBuilder event = switch (verb) {
            case "ship" -> TestEpcis.shipping(EpcisEvent.PARTY_URN + to, epc);
            case "sell" -> TestEpcis.step("retail_selling", epc);
            case "return" -> TestEpcis.step("receiving", epc).add("disposition", "returned");
            default -> TestEpcis.step("receiving", epc);
        };
        TestEpcis epcis = new TestEpcis(player.client());
        check(
                player,
                "a capture",
                epcis.ended(epcis.post(TestEpcis.document(TestEpcis.at(EpcisEvent.REGION_URN + "DE-HH", event))))
                        .toString());
    }

    private void sellAtOwnShop(Stock stock) {
        distributor.client().record("sales", stock.batch().items(7, 7).and("site", Rivals.OWN_GLN));
        assertThat(stock.batch().verdict(7).getJsonObject("sale").getString("region"))
                .as("the place of the sale")
                .isEqualTo("DE-HH");
    }

    private void readEverything(Player player) {
        Stream<String> aboutGoods = stocks.stream()
                .flatMap(stock -> Stream.concat(
                        Stream.of(
                                "units/" + Epc.part(stock.sscc(), "00"),
                                "batches/" + stock.batch().ref()),
                        Stream.of("search?q=", "trace/back?of=", "trace/forward?of=", "trace/pack?of=")
                                .flatMap(path -> Stream.of("/0", "/7")
                                        .map(item -> path + stock.batch().ref() + item))));
        Stream.of(lists(player.role()), aboutGoods, Stream.of(printOrder, printOrder + "/archive"))
                .flatMap(Function.identity())
                .forEach(path -> check(player, player.client().get(path)));
        check(player, "EPCIS", new TestEpcis(player.client()).events("").toString());
    }

    /** Each address without a parameter that this role may read. */
    private static Stream<String> lists(Role role) {
        try {
            return Files.readAllLines(Path.of("src/test/resources/isolation-matrix.csv")).stream()
                    .filter(line -> line.matches("/api/v1/[^{,]*,GET,.*" + role + ".*"))
                    .map(line -> line.substring(0, line.indexOf(',')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(Player reader, Reply reply) {
        String request = reply.http().request().toString();
        assertThat(reply.status()).as("%s after %s", request, story).isLessThan(500);
        check(reader, request, reply.text());
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(reply.bytes()))) {
            while (zip.getNextEntry() != null) {
                check(reader, request, new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(Player reader, String where, String text) {
        assertThat(Stream.concat(stocks.stream().map(Stock::batch), Stream.of(rivals.sentToDismissed))
                        .flatMap(batch -> batch.codes().stream())
                        .filter(code -> text.contains(code) && !reader.mayKnow().contains(code)))
                .as("%s has no right to these codes in %s, after %s", reader.name(), where, story)
                .isEmpty();
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
