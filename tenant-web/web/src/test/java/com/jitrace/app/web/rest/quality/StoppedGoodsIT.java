package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.detection.ShipmentAlertListener;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.StoppedCountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Held, lost and stolen goods are neither sold, shipped on nor built in, and they do not read green. They can still come back. */
class StoppedGoodsIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Bottler");
    private static final TestPartner SHOP = BRAND.newPartner("Shop");
    private static final TestPartner KIOSK = BRAND.newPartner("Kiosk");

    private final Batch juice = BRAND.released(BRAND.product("Juice"), 6);

    @BeforeAll
    static void authorise() {
        List.of(SHOP, KIOSK)
                .forEach(partner -> partner.authorise(TestPartner.scope("receive", "ship", "sell", "return")));
    }

    @Test
    void heldGoodsAreNotSoldAndGoOnlyBackUntilTheHoldIsLifted() {
        SHOP.holds(juice.items(0, 2));
        String hold = hold(juice.items(1, 3));

        Reply sale = SHOP.distributor.post("sales", juice.items(0, 1).in(TestPartner.REGION));
        assertThat(sale.faults()).containsExactly("capture.on-hold");
        assertThat(sale.text()).doesNotContain("Glass");
        assertThat(SHOP.distributor.post("shipments", shipment(1, KIOSK.party)).faults())
                .containsExactly("capture.on-hold");
        assertThat(BRAND.user.post("shipments", shipment(3, SHOP.party)).faults())
                .containsExactly("capture.on-hold");
        SHOP.distributor.record("sales", item(0));
        SHOP.distributor.record("shipments", shipment(1, BRAND.party));
        BRAND.user.record("receipts", item(1));

        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
        SHOP.distributor.record("sales", item(2));
        assertThat(juice.verdict(3).getString("assessment")).isEqualTo("CLEAR");
    }

    @Test
    void oneItemThatCameFromAPartnerDoesNotTakeOtherHeldItemsThere() {
        BRAND.admin.post("partners/" + KIOSK.party + "/addressees", Body.of("parties", List.of(SHOP.party)));
        BRAND.admin.post("partners/" + SHOP.party + "/addressees", Body.of("parties", List.of(KIOSK.party)));
        KIOSK.holds(juice.items(0, 0));
        KIOSK.distributor.record("shipments", shipment(0, SHOP.party));
        SHOP.distributor.record("receipts", item(0));
        SHOP.holds(juice.items(1, 1));
        hold(juice.items(0, 1));

        Body both = juice.items(0, 1).in(TestPartner.REGION).and("to", KIOSK.party);
        assertThat(SHOP.distributor.post("shipments", both).faults()).containsExactly("capture.on-hold");
        SHOP.distributor.record("shipments", shipment(0, KIOSK.party));
    }

    @Test
    void aHolderSeesWhichItemsAreHeldAndHearsWhenAHoldOrRecallEnds() {
        SHOP.holds(juice.items(0, 2));
        String hold = hold(juice.items(1, 1));
        assertThat(heldAtShop()).containsExactly(false, true, false);

        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
        BRAND.approved("recalls", juice.items(2, 2).and("reason", "Glass").and("remedy", "Return it"));
        BRAND.approved("recalls/lifts", juice.items(2, 2));
        APPLICATION.settle();

        assertThat(heldAtShop()).containsOnly(false);
        assertThat(SHOP.distributor.list("notices"))
                .filteredOn(notice -> notice.getString("kind").equals("quality.stop-ended"))
                .map(notice -> notice.getString("argument").replaceFirst(".* · ", ""))
                .contains(juice.ref() + " 2", juice.ref() + " 3");
    }

    private List<Boolean> heldAtShop() {
        return SHOP.organisation.as(
                Role.DISTRIBUTOR,
                () -> IntStream.range(0, 3)
                        .mapToObj(index ->
                                APPLICATION.the(StoppedCountService.class).isHeld(new BatchRef(juice.ref()), index))
                        .toList());
    }

    @Test
    void aHoldOfALotStopsItsItemsAlsoInACase() {
        BRAND.user.record("lots/assignments", juice.items(0, 1).and("lot", juice.ref()));
        String unit = BRAND.user.record("packings", juice.items(1, 2)).getString("unit");
        hold(Body.of("lot", lotId()));

        assertThat(BRAND.user
                        .post("shipments", Body.of("unit", unit).and("to", SHOP.party))
                        .faults())
                .containsExactly("capture.on-hold");
        assertThat(BRAND.user.post("sales", item(0)).faults()).containsExactly("capture.on-hold");
        assertThat(juice.verdict(0).getString("assessment")).isEqualTo("WARNING");
        BRAND.user.record("sales", item(3));
    }

    @Test
    void aConsumerReadsThatTheBrandIsCheckingAHeldItemButNotWhy() {
        BRAND.user.record("sales", item(1));
        hold(juice.items(0, 1));

        assertThat(List.of(juice.verdict(0), juice.verdict(1))).allSatisfy(verdict -> {
            assertThat(verdict.getString("assessment")).isEqualTo("WARNING");
            assertThat(verdict.toString()).contains("status.held").doesNotContain("Glass");
        });
        assertThat(List.of(juice.code(0), juice.code(1)))
                .map(code -> new VerdictWording(
                                APPLICATION.the(VerdictService.class).verify(code), Texts.in(Language.ENGLISH))
                        .headline())
                .containsOnly(BRAND.organisation.name() + " is checking this item.");
        assertThat(List.of(juice.state(0), juice.state(1))).containsExactly("OPEN", "SOLD");
        assertThat(juice.verdict(2).getString("assessment")).isEqualTo("CLEAR");
        BRAND.user.record("returns", item(1));
    }

    @Test
    void stolenGoodsCanBeReceivedButNeitherSoldShippedOnNorBuiltIn() {
        Batch hampers = issuedWithJuiceInTheirBill();
        SHOP.expects(juice.items(0, 0));
        BRAND.user
                .post(
                        "goods-marks",
                        Body.of("mark", "STOLEN")
                                .and("by", "CODES")
                                .and("goods", juice.codes().subList(0, 2)))
                .expect(200);

        SHOP.distributor.record("receipts", item(0));

        assertThat(SHOP.distributor.post("sales", item(0)).faults()).containsExactly("capture.lost");
        assertThat(SHOP.distributor.post("shipments", shipment(0, KIOSK.party)).faults())
                .containsExactly("capture.lost");
        assertThat(BRAND.user.post("assemblies", building(hampers, 1)).faults()).containsExactly("capture.lost");
        SHOP.distributor.record("shipments", shipment(0, BRAND.party));
    }

    @Test
    void anItemWithAHeldPartIsStoppedWithoutNamingThePart() {
        Batch hampers = issuedWithJuiceInTheirBill();
        BRAND.user.record("assemblies", building(hampers, 0));
        BRAND.admin.post("final-checks", Body.codes(hampers.code(0)));
        SHOP.holds(hampers.all());
        hold(juice.items(0, 0));

        Body hamper = hampers.all().in(TestPartner.REGION);
        assertThat(SHOP.distributor
                        .post("shipments", hamper.and("to", KIOSK.party))
                        .faults())
                .containsExactly("capture.blocked-parts");
        assertThat(SHOP.distributor.post("sales", hamper).faults()).containsExactly("capture.blocked-parts");
        assertThat(hampers.verdict(0).toString()).contains("status.held").doesNotContain("Juice", "part-held");
    }

    @Test
    void aSaleThatHasAlreadyHappenedIsRecordedAndRaisesAnAlert() {
        SHOP.holds(juice.all());
        SHOP.distributor.record("sales", item(0));
        APPLICATION.clock().move(Duration.ofMinutes(1));
        String hold = hold(juice.all());
        APPLICATION.clock().move(Duration.ofMinutes(10));
        long now = APPLICATION.clock().millis();

        assertThat(SHOP.distributor.post("sales", item(1).and("at", now)).faults())
                .as("a till that is online")
                .containsExactly("capture.on-hold");
        SHOP.distributor.record(
                "sales", item(1).and("at", now - Duration.ofMinutes(5).toMillis()));

        assertThat(alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.getInt("items")).isOne();
            assertThat(alert.toString()).contains(SHOP.party);
            assertThat(BRAND.admin
                            .get("alerts/" + alert.getInt("id"))
                            .expect(200)
                            .text())
                    .contains(juice.ref());
        });
        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void theOwnersAppWarnsWhereTheVerdictDoes() {
        BRAND.user.record("sales", juice.items(0, 1).in(TestPartner.REGION));
        hold(juice.items(0, 0));

        assertThat(List.of(0, 1))
                .map(item -> ApiClient.VISITOR
                        .read("items/" + juice.gtin() + "/" + juice.code(item) + "/owner")
                        .getBoolean("warned", false))
                .containsExactly(true, false);
    }

    @Test
    void anotherBrandCannotHoldTheseGoods() {
        assertThat(TestBrand.shared()
                        .admin
                        .post("holds", juice.all().and("reason", "Glass"))
                        .faults())
                .containsExactly("hold.unknown-batch");
    }

    private List<JsonObject> alerts() {
        APPLICATION.the(ShipmentAlertListener.class).review(BRAND.organisation.id());
        return BRAND.admin.list("alerts").stream()
                .filter(alert -> alert.getString("kind").equals("HELD_GOODS_SOLD"))
                .toList();
    }

    private static String hold(Body goods) {
        return BRAND.user
                .post("holds", goods.and("reason", "Glass in the bottle"))
                .expect(200)
                .object()
                .getString("hold");
    }

    private String lotId() {
        return APPLICATION
                .the(Databases.class)
                .inTransaction(
                        BRAND.organisation.id(),
                        () -> APPLICATION
                                .the(LotRepository.class)
                                .of(new ProductId(juice.product()))
                                .getFirst()
                                .id());
    }

    private Batch issuedWithJuiceInTheirBill() {
        Batch hampers = BRAND.issued(BRAND.product("Hamper"), 1);
        Body line = Body.of("part", juice.product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + hampers.product(), Body.of("lines", List.of(line)))
                .expect(201);
        return hampers;
    }

    private Body building(Batch hampers, int index) {
        return Body.of("item", hampers.code(0)).and("parts", List.of(juice.code(index)));
    }

    private Body item(int index) {
        return juice.items(index, index).in(TestPartner.REGION);
    }

    private Body shipment(int index, String to) {
        return item(index).and("to", to);
    }
}
