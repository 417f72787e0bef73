package com.jitrace.app.exchange.epcis.capture;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
@Tag("always")
class EpcisAnchorTaskTest {
    private static final byte[] DOCUMENT = """
            {"@context": ["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"], "type": "EPCISDocument",
             "schemaVersion": "2.0", "creationDate": "2020-01-01T00:00:00Z", "epcisBody": {"eventList": [
              {"type": "ObjectEvent", "action": "OBSERVE", "eventTime": "2020-01-01T00:00:00Z",
               "eventTimeZoneOffset": "+01:00", "epcList": ["urn:example:crate"]}]}}""".getBytes(StandardCharsets.UTF_8);

    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Upgraded");
    private final EpcisCaptureService epcisCaptureService = application.the(EpcisCaptureService.class);

    @Test
    void underOlderRulesACaptureEndsWithAWarningAndIsCommittedAfterTheUpgrade() {
        String id = brand.as(
                        Role.BRAND_ADMIN,
                        () -> epcisCaptureService.capture(
                                new ByteArrayInputStream(DOCUMENT), EpcisCapture.OnError.ROLLBACK))
                .id();
        runUntilIdle(application.the(CaptureProcessingTask.class));
        runUntilIdle(new EpcisAnchorTask(
                application.the(UnitOfWork.class),
                application.the(Databases.class),
                application.the(CaptureSenderImpersonation.class),
                new SigningPartyFinder(application.the(OrganisationDirectory.class), new ChainRulesVersion(3)),
                application.the(Outbox.class),
                application.the(CaptureFinisher.class),
                application.the(EpcisAnchorRepository.class),
                application.the(EpcisCaptureRepository.class)));

        assertThat(job(id).running()).isFalse();
        assertThat(job(id).committed()).isFalse();
        assertThat(job(id).warnings()).anyMatch(warning -> warning.detail().contains("JITRACE_CHAIN_RULES"));

        application.settle();
        application.clock().move(Duration.ofHours(2));
        application.upkeep();
        application.settle();

        assertThat(job(id).committed()).isTrue();
    }

    private void runUntilIdle(EpcisTask task) {
        assertThat(Stream.generate(() -> brand.as(Role.BRAND_ADMIN, () -> task.advance(brand.id())))
                        .limit(5))
                .contains(EpcisTask.Progress.IDLE);
    }

    private EpcisCapture job(String id) {
        return brand.as(Role.BRAND_ADMIN, () -> epcisCaptureService.find(id)).orElseThrow();
    }
}
