package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventWaypointsIT {
    private final TestBrand brand = TestBrand.shared();

    @Test
    void eventsWithAPositionFindTheirTransportByItemsUnitsOrTrackingNumber() {
        Batch goods = brand.released(brand.product("Frame"), 2);
        TestEpcis sender = new TestEpcis(brand.admin);
        String pallet = TestEpcis.newSscc();
        sender.captured(TestEpcis.aggregation("ADD", pallet, epc(goods, 0)));
        APPLICATION.clock().move(Duration.ofMinutes(1));

        JsonObject job = sender.captured(
                TestEpcis.shipping(EpcisEvent.PARTY_URN + brand.partner().party, pallet),
                at("geo:48.1,11.5;u=12.5", step("transporting", epc(goods, 0))),
                at("geo:48.1,11.5;crs=bd09", step("transporting", pallet)),
                at("geo:148.1,11.5", step("transporting", pallet)),
                at("geo:48.1,11.5", step("transporting", epc(goods, 1))));

        assertThat(TestEpcis.faults(job, "warnings"))
                .containsExactly("3 waypoint.geo-form", "4 waypoint.range", "5 waypoint.no-transport");
        String transport =
                "transports/" + brand.admin.list("transports").getFirst().getString("id");
        TestPartner forwarder = brand.newPartner("Carrier");
        TestEpcis carrier = new TestEpcis(forwarder.distributor);
        assertThat(TestEpcis.faults(
                        carrier.captured(at("geo:48.1,11.5", step("transporting", pallet, epc(goods, 0)))), "warnings"))
                .containsExactly("1 waypoint.no-transport");

        brand.admin
                .post(transport, Body.of("forwarder", forwarder.party).and("trackingNumber", goods.ref()))
                .expect(200);
        APPLICATION.clock().move(Duration.ofMinutes(1));
        carrier.captured(at("geo:48.11,11.5", step("transporting", pallet)));
        APPLICATION.clock().move(Duration.ofMinutes(1));
        carrier.captured(at("geo:48.12,11.5", step("arriving", TestEpcis.newSscc()))
                .add(
                        "bizTransactionList",
                        JsonFactory.array()
                                .add(JsonFactory.object()
                                        .add("type", "bol")
                                        .add("bizTransaction", "urn:epcglobal:cbv:bt:4012345000009:" + goods.ref()))));

        APPLICATION.clock().move(Duration.ofMinutes(1));
        carrier.captured(at("geo:48.13,11.5", step("sensor_reporting", pallet)));
        APPLICATION.clock().move(Duration.ofMinutes(1));
        JsonObject sensed = carrier.captured(
                step("sensor_reporting", pallet).add("sensorElementList", sensor("DD", 48.14)),
                step("sensor_reporting", pallet).add("sensorElementList", sensor("C81", 0.84)));
        assertThat(TestEpcis.faults(sensed, "warnings")).containsExactly("2 waypoint.sensor-form");

        assertThat(brand.partner().distributor.list(transport + "/waypoints"))
                .map(one -> one.getJsonObject("position"))
                .map(position -> position.get("latitude") + " ±" + position.get("accuracy"))
                .containsExactly("48.1 ±13", "48.11 ±0", "48.12 ±0", "48.13 ±0", "48.14 ±0");
    }

    /** As in GS1's SensorDataExample14. */
    private static JsonArrayBuilder sensor(String unit, double latitude) {
        JsonArrayBuilder reports = JsonFactory.array();
        Map.of("latitude", latitude, "longitude", 11.5)
                .forEach((component, value) -> reports.add(JsonFactory.object()
                        .add("type", "Angle")
                        .add("value", value)
                        .add("component", component)
                        .add("uom", unit)
                        .add("coordinateReferenceSystem", "http://www.opengis.net/def/crs/OGC/1.3/CRS84")));
        return JsonFactory.array().add(JsonFactory.object().add("sensorReport", reports));
    }
}
