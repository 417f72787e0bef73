package com.jitrace.app.web.rest.year;

import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.year.DealerLedger.Bottle;
import com.jitrace.app.web.rest.year.DealerLedger.Dealer;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Twelve seeded rounds of a distiller whose dealers have a county each and never sign in. Each step goes to the product and into the ledger. */
final class DistillersYear {
    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int ROUNDS = 12;
    private static final int ROUNDS_BETWEEN_ORDERS = 3;
    private static final int ORDER_BOTTLES = 30;
    private static final int OPENED_PERCENT = 3;
    private static final int NEXT_COUNTY_PERCENT = 8;
    private static final int RECORDS_PERCENT = 30;
    private static final int TAKEN_BACK_PERCENT = 25;
    private static final int DIVERTED_BOTTLES = 20;
    private static final int GIFT_BOTTLES = 3;
    private static final List<Integer> PRICES = List.of(1499, 268, 0);

    final TestBrand brand = TestBrand.licensed("Year of dealers", 1_000_000, Duration.ofDays(800));
    final DealerLedger ledger = new DealerLedger();
    final List<Dealer> dealers;
    final List<String> products = new ArrayList<>();
    int honestBuyers;
    int warnedBuyers;

    private final RandomGenerator random;
    private final Map<Dealer, List<Bottle>> shelves = new HashMap<>();
    private final CountyBuyers buyers = new CountyBuyers(brand);

    DistillersYear(long seed, int dealerCount, Duration round) {
        random = new SplittableRandom(seed);
        brand.organisation.as(
                Role.BRAND_ADMIN, () -> APPLICATION.the(SiteService.class).chooseZone(ZONE.getId()));
        PRICES.forEach(this::addProduct);
        dealers = listDealers(dealerCount);
        for (int number = 0; number < ROUNDS; number++) {
            APPLICATION.clock().move(number == 0 ? Duration.ZERO : round);
            List<Dealer> ordering = ship(number);
            APPLICATION.clock().move(Duration.ofMinutes(1));
            ordering.stream()
                    .filter(dealer -> !dealer.equals(diverter()) && chance(RECORDS_PERCENT))
                    .forEach(this::recordAStep);
            APPLICATION.clock().move(Duration.ofMinutes(1));
            openBottles(ordering.size() * ORDER_BOTTLES * OPENED_PERCENT / 100 + 1);
        }
        divertAndGive();
    }

    /** It sells one shipment in the next county. */
    Dealer diverter() {
        return dealers.get((ROUNDS - 1) % ROUNDS_BETWEEN_ORDERS);
    }

    private void addProduct(int price) {
        String product = brand.product("浓香酒 " + price);
        products.add(product);
        brand.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(OpenedItemSettingService.class).setWatched(new ProductId(product), true));
        if (price > 0) {
            brand.admin
                    .post(
                            "products/" + product + "/price",
                            Body.of("amount", price).and("currency", "CNY"))
                    .expect(204);
        }
    }

    private List<Dealer> listDealers(int count) {
        List<Dealer> planned = new ArrayList<>();
        for (String city : AdministrativeDivisions.citiesIn("CN")) {
            List<String> counties = AdministrativeDivisions.countiesIn(city);
            for (int one = 0; counties.size() > 1 && one < counties.size() && planned.size() < count; one++) {
                planned.add(new Dealer(
                        "",
                        "酒业" + planned.size() + "号",
                        city,
                        counties.get(one),
                        counties.get((one + 1) % counties.size())));
            }
        }
        Stream<String> rows =
                planned.stream().map(dealer -> dealer.name() + "," + Regions.name(dealer.county(), Language.CHINESE));
        brand.admin
                .csv(
                        "tiers/imports",
                        Stream.concat(Stream.of("经销商名称,销售区域"), rows).toArray(String[]::new))
                .expect(200);
        APPLICATION.settleAndPublish();
        Map<String, PartyId> parties = APPLICATION.the(PartnerLookup.class).all(brand.organisation.id()).stream()
                .collect(Collectors.toMap(PartnerDirectoryEntry::name, PartnerDirectoryEntry::party));
        return planned.stream()
                .map(one -> new Dealer(
                        Objects.requireNonNull(parties.get(one.name())).value(),
                        one.name(),
                        one.city(),
                        one.county(),
                        one.nextCounty()))
                .toList();
    }

    private List<Dealer> ship(int round) {
        List<Dealer> ordering = IntStream.range(0, dealers.size())
                .filter(number -> number % ROUNDS_BETWEEN_ORDERS == round % ROUNDS_BETWEEN_ORDERS)
                .mapToObj(dealers::get)
                .toList();
        int product = (round + 1) / ROUNDS_BETWEEN_ORDERS % products.size();
        Batch batch = brand.issued(products.get(product), ordering.size() * ORDER_BOTTLES);
        brand.admin.record("releases", batch.all().in("CN-SC"));
        int first = 0;
        for (Dealer dealer : ordering) {
            List<Bottle> order = IntStream.range(first, first + ORDER_BOTTLES)
                    .mapToObj(index -> new Bottle(batch, index, PRICES.get(product)))
                    .toList();
            brand.admin
                    .post(
                            "shipments",
                            batch.items(first, first + ORDER_BOTTLES - 1).and("to", dealer.party()))
                    .expect(202);
            ledger.bottles.addAll(order);
            arrive(dealer, order);
            first += ORDER_BOTTLES;
        }
        APPLICATION.settleAndPublish();
        return ordering;
    }

    private void arrive(Dealer dealer, List<Bottle> bottles) {
        bottles.forEach(bottle -> bottle.keeper = Optional.of(dealer));
        shelves.computeIfAbsent(dealer, first -> new ArrayList<>()).addAll(bottles);
        ledger.write(month(), dealer, bottles, "shipped", 1);
    }

    private List<Bottle> shelf(Dealer dealer) {
        return shelves.getOrDefault(dealer, List.of()).stream()
                .filter(bottle -> bottle.isInStock() && bottle.keeper.equals(Optional.of(dealer)))
                .distinct()
                .toList();
    }

    /** A sale, a return or a transfer. Some are mistakes, which are taken back and so never reach the ledger. */
    private void recordAStep(Dealer dealer) {
        List<Bottle> goods = shelf(dealer).reversed().subList(0, 1 + random.nextInt(6));
        Dealer other = dealers.get((dealers.indexOf(dealer) + ROUNDS_BETWEEN_ORDERS) % dealers.size());
        Body named = Body.of("codes", goods.stream().map(Bottle::code).toList());
        String step = List.of("partner-sales", "partner-returns", "partner-transfers")
                .get(random.nextInt(other.equals(diverter()) ? 2 : 3));
        Body body = switch (step) {
            case "partner-sales" -> named.in(AreaHierarchy.region(dealer.county()));
            case "partner-transfers" -> named.and("to", other.party());
            default -> named;
        };
        Reply accepted = brand.admin.post(step, body).expect(202);
        brand.admin.certified(accepted);
        int submission = accepted.object().getJsonArray("submissions").getInt(0);
        if (chance(TAKEN_BACK_PERCENT)) {
            brand.admin.record("corrections", Body.of("submission", submission));
        } else if (step.equals("partner-sales")) {
            sell(dealer, goods);
        } else {
            goods.forEach(bottle -> bottle.keeper = Optional.empty());
            ledger.write(month(), dealer, goods, step.equals("partner-returns") ? "returned" : "passedOn", 1);
            if (step.equals("partner-transfers")) {
                arrive(other, goods);
            }
        }
    }

    /** The buyer of the first bottle may bring it back. */
    private void sell(Dealer dealer, List<Bottle> goods) {
        goods.forEach(bottle -> bottle.sold = true);
        ledger.write(month(), dealer, goods, "sold", 1);
        if (chance(TAKEN_BACK_PERCENT)) {
            brand.admin.record("returns", Body.codes(goods.getFirst().code()));
            goods.getFirst().sold = false;
            ledger.write(month(), dealer, goods.subList(0, 1), "sold", -1);
        }
    }

    private void openBottles(int count) {
        for (int opened = 0; opened < count; ) {
            Bottle bottle = ledger.bottles.get(random.nextInt(ledger.bottles.size()));
            Optional<Dealer> dealer = bottle.keeper.filter(one -> !one.equals(diverter()) && !bottle.opened);
            if (dealer.isPresent()) {
                String county = chance(NEXT_COUNTY_PERCENT)
                        ? dealer.get().nextCounty()
                        : dealer.get().county();
                honestBuyers++;
                warnedBuyers += open(bottle, dealer.get().city(), county) ? 1 : 0;
                opened++;
            }
        }
        APPLICATION.settleAndPublish();
    }

    /** Returns whether the buyer was warned. */
    private boolean open(Bottle bottle, String city, String county) {
        Dealer dealer = bottle.keeper.orElseThrow();
        boolean warned = buyers.checkAndOpen(bottle.batch, bottle.index, city, county);
        ledger.write(month(), dealer, List.of(bottle), "sold", bottle.sold ? 0 : 1);
        ledger.write(month(), dealer, List.of(bottle), "opened", 1);
        ledger.write(month(), dealer, List.of(bottle), "checked", 1);
        bottle.opened = true;
        return warned;
    }

    /** One dealer's bottles turn up in the next county, and a few of another's as a gift far away. */
    private void divertAndGive() {
        List<Bottle> diverted = shelf(diverter()).reversed().subList(0, DIVERTED_BOTTLES);
        diverted.forEach(bottle -> open(bottle, diverter().city(), diverter().nextCounty()));
        ledger.write(month(), diverter(), diverted, "diverted", 1);
        shelf(dealers.getFirst()).subList(0, GIFT_BOTTLES).forEach(bottle -> open(bottle, "CN-6501", "CN-650102"));
        APPLICATION.settleAndPublish();
        APPLICATION.deliverEvents();
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    static YearMonth month() {
        return YearMonth.from(APPLICATION.clock().instant().atZone(ZONE));
    }
}
