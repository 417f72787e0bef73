package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.counts;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Error declarations and voided shipments. */
class EventCorrectionsIT extends TabletTrade {
    private static JsonObjectBuilder declaredWrong(JsonObject event) {
        return Json.createObjectBuilder(event)
                .add("errorDeclaration", JsonFactory.object().add("declarationTime", "2031-01-01T00:00:00Z"));
    }

    @Test
    void aDeclarationTakesBackOneOfTwoShipmentsAndAPacking() {
        JsonObject wrong = shipping(DEPOT, first).build();
        MAKER.captured(document(List.of(
                step("commissioning", first, second).build(),
                wrong,
                shipping(DEPOT, second).build())));
        MAKER.captured(declaredWrong(wrong));
        assertThat(underWay()).isOne();

        JsonObject packing = aggregation("ADD", box, first).build();
        MAKER.captured(document(List.of(packing)));
        MAKER.captured(declaredWrong(packing));
        assertThat(TABLETS.acts(one)).endsWith("correct", "pack", "unpack");
    }

    @Test
    void anEventThatIsDeclaredWrongWhileItWaitsOrBeforeItComesMovesNothing() {
        JsonObject early = shipping(DEPOT, first).build();
        JsonObject late = shipping(DEPOT, second).build();
        JsonObject waiting = MAKER.captured(document(List.of(early)));
        MAKER.captured(declaredWrong(early), declaredWrong(late));
        MAKER.captured(document(List.of(step("commissioning", first, second).build(), late)));

        assertThat(underWay()).isZero();
        assertThat(counts(MAKER.current(waiting))).isEqualTo("moved 0, waiting 0, stored 1");
    }

    private static JsonObjectBuilder inLot(String lot, String expires, String... epcs) {
        return step("commissioning", epcs)
                .add(
                        "ilmd",
                        JsonFactory.object().add("cbvmda:lotNumber", lot).add("cbvmda:itemExpirationDate", expires));
    }

    private static String lot(String label) {
        JsonObject lot = BRAND.admin.list("lots?q=" + label).getFirst();
        return lot.getInt("items") + " until " + lot.getString("expires");
    }

    @Test
    void shippedItemsGetTheLotOfTheCorrectiveEvent() {
        JsonObject wrong = inLot("WRONG-A", "2039-01-31", first, second).build();
        MAKER.captured(document(List.of(wrong, shipping(DEPOT, first, second).build())));

        assertThat(MAKER.errors(inLot("RIGHT-A", "2040-01-31", first))).containsExactly("1 capture.released");
        JsonObject job = MAKER.captured(
                declaredWrong(wrong), inLot("RIGHT-A", "2040-01-31", first), inLot("WRONG-A", "2039-01-31", second));

        assertThat(faults(job, "warnings")).isEmpty();
        assertThat(List.of(lot("RIGHT-A"), lot("WRONG-A"))).containsExactly("1 until 2040-01-31", "1 until 2039-01-31");
        assertThat(underWay()).isEqualTo(2);
    }

    @Test
    void theCorrectiveEventMayFollowInAnotherDocument() {
        JsonObject wrong = inLot("WRONG-B", "2039-01-31", first, second).build();
        MAKER.captured(document(List.of(wrong, shipping(DEPOT, first, second).build())));
        MAKER.captured(declaredWrong(wrong));

        MAKER.captured(inLot("RIGHT-B", "2039-01-31", first, second).add("eventTime", wrong.getString("eventTime")));

        assertThat(lot("RIGHT-B")).isEqualTo("2 until 2039-01-31");
    }

    @Test
    void aVoidedShipmentIsTakenBackUntilItIsReceived() {
        PACKER.captured(
                step("commissioning", first, second), aggregation("ADD", box, first), shipping(DEPOT, box, second));
        assertThat(faults(PACKER.captured(step("void_shipping", box)), "warnings"))
                .isEmpty();
        assertThat(underWay()).isOne();

        SELLER.captured(step("receiving", second));
        JsonObject tooLate = PACKER.captured(step("void_shipping", second));
        assertThat(faults(tooLate, "warnings")).containsExactly("1 capture.moved-on");
        assertThat(faults(handle(PACKER, tooLate, "dismissals"), "notes")).containsExactly("1 epcis.stored.dismissed");
    }
}
