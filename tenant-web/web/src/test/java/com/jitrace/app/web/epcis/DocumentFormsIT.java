package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventHash;
import com.jitrace.app.exchange.epcis.format.LimitedEpcisDocumentStream;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Older forms of documents, and the limits of a document. */
class DocumentFormsIT extends TabletTrade {
    @Test
    void aLaterFieldOfVersion12IsKept() {
        String xml = """
                <e:EPCISDocument xmlns:e="urn:epcglobal:epcis:xsd:1" schemaVersion="1.2" creationDate="2020-01-01T00:00:00Z">
                <EPCISBody><EventList><ObjectEvent><eventTime>2020-01-01T00:00:00Z</eventTime><eventTimeZoneOffset>+01:00</eventTimeZoneOffset>
                <epcList><epc>%s</epc></epcList><action>OBSERVE</action><extension><extension><gate>4</gate></extension></extension>
                </ObjectEvent></EventList></EPCISBody></e:EPCISDocument>""".formatted(box);
        MAKER.ended(BRAND.admin.send("POST", "/epcis/capture", "text/xml", xml));

        assertThat(MAKER.events("MATCH_epc=" + box).getFirst().getString("epcis1:gate"))
                .isEqualTo("4");
    }

    @Test
    void aLotIsHashedAsDeclaredAndAnEventWithItsEarlierHashIsStillKnown() {
        String text = """
                {"@context":[{"cbvmda":"urn:epcglobal:cbv:mda:"}],"type":"ObjectEvent","eventTime":"2026-05-04T08:00:00Z","eventTimeZoneOffset":"+02:00",
                "action":"ADD","epcList":["https://a.example/gtin/09521234543213/ser/7"],"ilmd":{"cbvmda:lotNumber":"L7"}}""";
        String preHash =
                "eventType=ObjectEventeventTime=2026-05-04T08:00:00.000ZeventTimeZoneOffset=+02:00epcListepc=https://%saction=ADDilmd{urn:epcglobal:cbv:mda%s}lotNumber=L7";
        assertThat(EpcisEventHash.of(EpcisEvent.of(text)))
                .isEqualTo(EpcisEventHash.sha256(preHash.formatted("id.gs1.org/01/09521234543213/21/7", ":")));

        String earlier = EpcisEventHash.sha256(preHash.formatted("a.example/gtin/09521234543213/ser/7", ""));
        APPLICATION
                .the(Databases.class)
                .inTransaction(
                        BRAND.organisation.id(),
                        () -> TestApplication.running()
                                .the(EpcisEventRepository.class)
                                .append(
                                        List.of(new EpcisEventRepository.NewEvent(
                                                new ValidatedEpcisEvent(
                                                        text, EpcisEventHash.id(earlier), earlier, false),
                                                0)),
                                        0));
        assertThat(MAKER.captured(text).getInt("repeated")).isOne();
    }

    @Test
    void theLimitsAreThoseOfTheManual() {
        MAKER.post("{\"a\":".repeat(32) + "1" + "}".repeat(32)).expect(400);
        MAKER.post("{\"a\":".repeat(33) + "1" + "}".repeat(33)).expect(413);
        BRAND.admin.stream(
                        "/epcis/capture",
                        "application/json",
                        () -> new ByteArrayInputStream(new byte[LimitedEpcisDocumentStream.DOCUMENT_BYTES_MAX + 100]))
                .expect(413);
    }
}
