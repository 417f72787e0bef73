package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** EPCIS on the real server, with its own threads, XML parser and handling of escaped addresses. */
public record EpcisWalk(FreshBrand site) {
    private static final String DOCUMENT = """
            <e:EPCISDocument xmlns:e="urn:epcglobal:epcis:xsd:2" schemaVersion="2.0" creationDate="2020-01-01T00:00:00Z">
            <EPCISBody><EventList><ObjectEvent><eventTime>2020-01-01T00:00:00Z</eventTime>
            <eventTimeZoneOffset>+01:00</eventTimeZoneOffset><epcList><epc>urn:example:crate</epc></epcList>
            <action>OBSERVE</action></ObjectEvent></EventList></EPCISBody></e:EPCISDocument>""";

    /** @param item the path of a released item's link */
    public void eventsAreCommittedAndFoundBesideTheRecords(String item) {
        Client brand = Client.of(site, "brand-admin");
        String job = "/epcis/capture/"
                + brand.accepted("/epcis/capture", "application/xml", DOCUMENT).getString("captureID");
        DeadlinePoller.await(
                Duration.ofSeconds(60), () -> !brand.get(job).asJsonObject().getBoolean("running"));
        assertThat(brand.get(job).asJsonObject().getBoolean("committed")).isTrue();

        String epc = "https://id.gs1.org" + item;
        String id = brand.done("/epcis/events", """
                {"type": "ObjectEvent", "eventTime": "2020-01-01T00:00:00Z", "eventTimeZoneOffset": "+01:00",
                 "action": "OBSERVE", "bizStep": "inspecting", "epcList": ["%s"]}""".formatted(epc)).getString("eventID");
        assertThat(brand.get("/epcis/events/" + escaped(id) + "/proofs").toString())
                .as("the proof for a key that may not read codes")
                .contains("salt")
                .doesNotContain(epc);
        assertThat(brand.get("/epcis/epcs/" + escaped(epc) + "/events").toString())
                .contains("commissioning", "inspecting");
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
