package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.counts;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;
import static com.jitrace.app.web.epcis.TestEpcis.retryWaiting;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Shipments and receipts, also those that must wait for another event or for a person. */
class ShippingEventsIT extends TabletTrade {
    @Test
    void anAggregationShipsAndReceives() {
        JsonObjectBuilder shipment = aggregation("ADD", box, first, second)
                .add("bizStep", "shipping")
                .add("destinationList", shipping(DEPOT).build().get("destinationList"));
        assertThat(counts(MAKER.captured(step("commissioning", first, second), shipment, shipping(DEPOT, box))))
                .isEqualTo("moved 2, waiting 0, stored 1");
        SELLER.captured(at(DEPOT, aggregation("OBSERVE", box, first, second).add("bizStep", "receiving")));

        assertThat(TABLETS.acts(one)).endsWith("pack", "ship", "receive");
    }

    @Test
    void unsoldGoodsComeBackEvenIfTheirReceiptIsSentFirst() {
        MAKER.captured(step("commissioning", first), shipping(DEPOT, first));
        SELLER.captured(step("receiving", first));
        MAKER.captured(at(PLANT, step("receiving", first)).add("disposition", "returned"));
        SELLER.captured(shipping(PLANT, first).add("disposition", "returned"));
        retryWaiting();

        assertThat(TABLETS.acts(one)).endsWith("receive", "ship", "receive");
    }

    @Test
    void aShipmentWaitsUntilItsWholePalletIsPacked() {
        String other = newSscc();
        String pallet = newSscc();
        JsonObject shipment = MAKER.captured(shipping(DEPOT, pallet));
        MAKER.captured(aggregation("ADD", pallet, box, other));
        MAKER.captured(step("commissioning", first, second), aggregation("ADD", box, first));
        assertThat(faults(MAKER.current(shipment), "warnings")).containsExactly("1 epcis.unknown-unit");
        assertThat(underWay()).isZero();

        MAKER.captured(aggregation("ADD", other, second));
        assertThat(counts(MAKER.current(shipment))).isEqualTo("moved 1, waiting 0, stored 0");
        assertThat(underWay()).isEqualTo(2);
    }

    @Test
    void knownGoodsMoveAtOnceAndAnUnknownCaseFollows() {
        JsonObject job = MAKER.captured(step("commissioning", first, second), shipping(DEPOT, first, box));
        assertThat(underWay()).isOne();

        MAKER.captured(aggregation("ADD", box, second));
        assertThat(underWay()).isEqualTo(2);
        assertThat(counts(MAKER.current(job))).isEqualTo("moved 2, waiting 0, stored 0");
    }

    @Test
    void aDespatchKeepsBothOrders() {
        JsonArrayBuilder papers = JsonFactory.array();
        Stream.of("po PO%2F71", "po PO%2F72", "desadv D" + one)
                .map(paper -> paper.split(" ", 2))
                .forEach(paper -> papers.add(JsonFactory.object()
                        .add("type", paper[0])
                        .add("bizTransaction", "urn:epcglobal:cbv:bt:4006381000017:" + paper[1])));
        MAKER.captured(step("commissioning", first), shipping(DEPOT, first).add("bizTransactionList", papers));

        assertThat(BRAND.admin.get("despatches?number=D" + one).text()).contains("[\"PO/71\",\"PO/72\"]");
    }

    @Test
    void onlyTheShipmentToAnUnlistedCustomerWaitsAndCanBecomeASale() {
        String pharmacy = "urn:epc:id:pgln:4012345.99999";
        MAKER.captured(step("commissioning", first, second), shipping(DEPOT, first, second));
        JsonObject job = SELLER.captured(step("receiving", first, second), at(DEPOT, shipping(pharmacy, first)));
        assertThat(counts(job)).isEqualTo("moved 1, waiting 1, stored 0");
        assertThat(tasks(DEALER.organisation, Role.DISTRIBUTOR)).isOne();

        assertThat(counts(handle(SELLER, job, "sales"))).isEqualTo("moved 2, waiting 0, stored 0");
        SELLER.captured(at(DEPOT, shipping(pharmacy, second)));
        assertThat(List.of(TABLETS.state(one), TABLETS.state(one + 1))).containsOnly("SOLD");
        BRAND.admin
                .send("POST", "/epcis/capture/" + job.getString("captureID") + "/runs")
                .expect(404);
    }
}
