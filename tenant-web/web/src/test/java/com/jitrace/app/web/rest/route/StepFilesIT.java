package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Dossiers;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A partner records a brand's own step with a report, by each door. */
class StepFilesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tea");
    private static final TestPartner LAB = BRAND.newPartner("Lab");

    private final Batch tins = BRAND.released(BRAND.product("Tin"), 3);
    private final byte[] report = SampleFiles.document(tins.ref());
    private final String hash = Hash.over(report).hex();

    @BeforeAll
    static void defineTasting() {
        LAB.authorise(TestPartner.scope("receive", "observe"));
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"name":"Tea","steps":[{"id":"tasting","label":"Tasting","fields":[{"id":"report","type":"file","label":"Lab report"}]}]}""");
    }

    @BeforeEach
    void sendToTheLab() {
        LAB.holds(tins.all());
    }

    private Body tasting() {
        return Body.codes(tins.code(0))
                .and("step", "x.tasting")
                .and("attributes", Body.of("x.report", hash))
                .in(TestPartner.REGION);
    }

    private void assertBrandHasTheReport() throws IOException {
        APPLICATION.settleAndPublish();
        assertThat(tins.acts(0)).endsWith("observe");
        assertThat(BRAND.user.get("partfiles/" + hash).expect(200).bytes()).isEqualTo(report);
        assertThat(Dossiers.checked(BRAND.user, tins.code(0))).containsEntry(hash, report);
        assertThat(Dossiers.checked(BRAND.user, tins.code(1))).doesNotContainKey(hash);
        LAB.distributor.get("partfiles/" + hash).expect(200);
    }

    @Test
    void byRestTheSenderMustHaveUploadedIt() throws IOException {
        SampleFiles.upload(BRAND.user, report);
        Reply refused = LAB.distributor.post("steps", tasting());
        assertThat(refused.faults()).containsExactly("packs.file-missing");
        assertThat(refused.text()).contains("Lab report: this file is not here");
        assertThat(LAB.distributor.get("steps").text()).contains("\"file\":true");

        SampleFiles.upload(LAB.distributor, report);
        LAB.distributor.record("steps", tasting());

        assertBrandHasTheReport();
    }

    @Test
    void aStepIsRefusedWhileTheBrandHasNoRoomForItsFile() {
        SampleFiles.upload(LAB.distributor, report);
        TestSessions.inTransaction(
                BRAND.organisation.id(),
                Sql.of("UPDATE media_space SET bytes = bytes + ?", MediaUploadService.SPACE_BYTES_MAX)::update);
        try {
            assertThat(LAB.distributor.post("steps", tasting()).faults()).containsExactly("attachment.no-space");
        } finally {
            TestSessions.inTransaction(
                    BRAND.organisation.id(),
                    Sql.of("UPDATE media_space SET bytes = bytes - ?", MediaUploadService.SPACE_BYTES_MAX)::update);
        }
        APPLICATION.settleAndPublish();
        assertThat(tins.acts(0)).doesNotContain("observe");
    }

    @Test
    void anImportNamesItInAZipFile() throws IOException {
        String sheet = "code,step,x.report\n" + tins.code(0) + ",x.tasting,report.pdf\n" + tins.code(1)
                + ",x.tasting,second.pdf\n" + tins.code(2) + ",x.tasting,other.pdf\n";
        assertThat(LAB.distributor.csv("imports?act=step", sheet).expect(201).rows("faults"))
                .hasSize(3)
                .allMatch(fault -> fault.toString().contains("ZIP file"));

        byte[] second = SampleFiles.document("second");
        String archive = SampleFiles.archive(LAB.distributor, Map.of("report.pdf", report, "second.pdf", second));
        JsonObject run = LAB.distributor
                .csv("imports?act=step&archive=" + archive, sheet)
                .expect(201)
                .object();
        assertThat(Reply.rows(run, "faults")).singleElement().asString().contains("The ZIP file has no “other.pdf”");
        LAB.distributor
                .post("imports/" + run.getString("id") + "/commits", Body.of("leaveOut", true))
                .expect(202);

        assertBrandHasTheReport();
        assertThat(Dossiers.checked(BRAND.user, tins.code(1)))
                .containsEntry(Hash.over(second).hex(), second);
    }

    @Test
    void anEpcisEventHasItsHash() throws IOException {
        assertThat(capture().toString()).contains("this file is not here");
        assertThat(tins.acts(0)).doesNotContain("observe");

        SampleFiles.upload(LAB.distributor, report);
        assertThat(capture().getBoolean("success")).isTrue();

        assertBrandHasTheReport();
    }

    private JsonObject capture() {
        Body event = Body.of("type", "ObjectEvent")
                .and("action", "OBSERVE")
                .and("eventTime", APPLICATION.clock().instant().toString())
                .and("eventTimeZoneOffset", "+01:00")
                .and("bizStep", "urn:jitrace:step:x.tasting")
                .and("epcList", List.of(Epc.HOST + "/01/" + tins.gtin() + "/21/" + tins.code(0)))
                .and("jitrace:x.report", hash);
        String job = LAB.distributor
                .post("/epcis/capture", StoryStep.document(event))
                .expect(202)
                .header("Location");
        do {
            APPLICATION.settleAndPublish();
        } while (APPLICATION.advanceEpcis());
        return LAB.distributor.read(job);
    }
}
