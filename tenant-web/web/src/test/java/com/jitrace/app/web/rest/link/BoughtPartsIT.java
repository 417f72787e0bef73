package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A bearing goes into a motor, and the motor into a pump that is sold. Each company is a brand. */
@Tag("deep-rest")
class BoughtPartsIT {
    private static final TestBrand BEARINGS = TestBrand.fresh("Kugel");
    private static final TestBrand MOTORS = TestBrand.fresh("Volt");
    private static final TestBrand PUMPS = TestBrand.fresh("Rhein");

    private final Batch bearings = BEARINGS.released(BEARINGS.product("Bearing"), 5);
    private final SupplyLine toMotors = SupplyLine.approve(BEARINGS, bearings.gtin(), MOTORS);
    private final Batch motors = toMotors.wholes(2);
    private final SupplyLine toPumps = SupplyLine.approve(MOTORS, motors.gtin(), PUMPS);
    private final Batch pumps = toPumps.wholes(1);

    @BeforeEach
    void buildAPump() {
        toMotors.deliver(bearings.codes().subList(0, 2));
        IntStream.of(0, 1).forEach(index -> toMotors.buildIn(bearings.code(index), motors.code(index)));
        toPumps.deliver(motors.codes());
        toPumps.buildIn(motors.code(0), pumps.code(0));
    }

    @Test
    void aBearingInsideTheMotorIsSwappedAndTheBookNamesPartsByTheirLabels() {
        PUMPS.admin.record("sales", pumps.all().in("DE-HH"));
        BEARINGS.admin
                .post("holds", bearings.items(4, 4).and("reason", "Noisy"))
                .expect(200);

        assertThat(Stream.of(
                                replace(bearings.code(1), bearings.code(2)),
                                replace(bearings.code(0), motors.code(1)),
                                replace(bearings.code(0), bearings.code(1)),
                                replace(bearings.code(0), bearings.code(4)))
                        .flatMap(reply -> reply.faults().stream()))
                .containsExactly(
                        "repair.old-unknown", "repair.other-part", "repair.new-unusable", "repair.new-unusable");
        assertThat(replace(bearings.code(0), bearings.code(2))
                        .expect(200)
                        .object()
                        .getBoolean("inside"))
                .isTrue();
        assertThat(replace(bearings.code(0), bearings.code(3)).faults())
                .as("it is out already")
                .containsExactly("repair.old-unknown");
        assertThat(replace(bearings.code(2), bearings.code(2)).faults()).containsExactly("repair.new-used");
        replace(bearings.code(2), bearings.code(3)).expect(200);
        replace(motors.code(0), motors.code(1)).expect(200);

        assertThat(ApiClient.VISITOR
                        .get("items/" + pumps.gtin() + "/" + pumps.code(0) + "/service-book")
                        .expect(200)
                        .text())
                .contains(
                        "› Bearing: " + PartSource.shortened(bearings.code(0)) + " → "
                                + PartSource.shortened(bearings.code(2)),
                        PartSource.shortened(motors.code(1)) + " (" + MOTORS.organisation.name() + ")")
                .doesNotContain(bearings.code(2), motors.code(1));
    }

    @Test
    void aBearingFromADistributorIsStillMadeByItsMaker() {
        TestPartner dealer = BEARINGS.partner();
        dealer.holds(bearings.items(2, 4));
        SupplyLine line = SupplyLine.wantedBy(PUMPS, bearings.gtin(), dealer.organisation, dealer.distributor)
                .accepted()
                .allowedBy(BEARINGS, bearings.gtin());
        line.deliver(bearings.codes().subList(2, 3));

        JsonObject source = Reply.rows(PUMPS.admin.read("trace/back?of=" + line.standIn(bearings.code(2))), "nodes")
                .getFirst()
                .getJsonObject("source");

        assertThat(Stream.of("label", "maker", "supplier").map(source::getString))
                .containsExactly(
                        PartSource.shortened(bearings.code(2)),
                        BEARINGS.organisation.name(),
                        dealer.organisation.name());
    }

    @Test
    void aSpareThatThePumpMakerHasBoughtBringsItsWarningsAlong() {
        PUMPS.admin.record("sales", pumps.all().in("DE-HH"));
        SupplyLine spares = SupplyLine.approve(BEARINGS, bearings.gtin(), PUMPS);
        spares.deliver(List.of(bearings.code(2)));

        replace(bearings.code(0), bearings.code(2)).expect(200);
        TestApplication.running().settleAndPublish();

        assertThat(PUMPS.admin.get("trace/back?of=" + pumps.code(0)).text())
                .contains(PartSource.shortened(bearings.code(2)), PartSource.shortened(motors.code(0)))
                .doesNotContain(bearings.code(2), motors.code(0));
    }

    @Test
    void untilThePumpMakerDecidesThePageSaysThatTheNoticeIsASuppliers() {
        SupplyLine.notice(BEARINGS.admin, bearings.code(0), "CRITICAL");
        TestApplication.running().settleAndPublish();
        assertThat(pumps.verdict(0).toString())
                .contains("A supplier reports a possible fault", "\"suppliersNotice\":true", "status.part-held");

        ItemNumberRange motor =
                ItemNumberRange.read(toPumps.standIn(motors.code(0))).orElseThrow();
        PUMPS.admin
                .post(
                        "holds",
                        Body.of("batch", motor.ref().value())
                                .and("first", motor.first())
                                .and("last", motor.last())
                                .and("reason", "We look"))
                .expect(200);
        assertThat(pumps.verdict(0).toString()).contains("is being checked").doesNotContain("suppliersNotice");
    }

    @Test
    void theMotorMakersAdministratorAnswersAClaimWithoutAFurtherRole() {
        PUMPS.admin.post(SupplyLine.notice(PUMPS.admin, motors.code(0), "MAJOR") + "/claims", Body.EMPTY);

        String claim = MOTORS.admin.list("claims").getFirst().getString("id");
        assertThat(MOTORS.admin.get("notices").text()).contains("quality.claimed");
        MOTORS.admin
                .post("claims/" + claim + "/answers", Body.of("accepted", true).and("words", "A new seal"))
                .expect(204);
    }

    private Reply replace(String out, String in) {
        return PUMPS.user.post(
                "service-entries/replacements",
                Body.of("code", pumps.code(0)).and("oldPart", out).and("newPart", in));
    }
}
