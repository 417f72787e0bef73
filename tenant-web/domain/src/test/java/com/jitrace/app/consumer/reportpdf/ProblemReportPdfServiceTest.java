package com.jitrace.app.consumer.reportpdf;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.SomeReports;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProblemReportPdfServiceTest {
    private final TestApplication application = TestApplication.running();

    @Test
    void aPdfWaitsForASlotAndAnUnknownReportNeedsNone() throws Exception {
        // the first brand comes with the operators, who read reports about unknown codes
        assertThat(TestOrganisation.brand(application, "Reported").id()).isNotNull();
        VerdictSnapshotService.Fixed seen = application
                .the(VerdictSnapshotService.class)
                .fix(
                        Optional.of(SomeReports.SUBJECT.gtin()),
                        SomeReports.SUBJECT.serial(),
                        CheckLocation.NONE,
                        Language.ENGLISH);
        ProblemReportService.Outcome outcome = application
                .the(ProblemReportService.class)
                .report(
                        SomeReports.SUBJECT,
                        new ProblemReportDescription(ProblemReportKind.DIFFERS, "torn seal", "", "", ""),
                        List.of(),
                        seen.answered());
        String token = ((ProblemReportService.Reported) outcome).token();
        assertThat(FullSlots.holdUp(ProblemReportPdfService.SLOTS, () -> make(token)))
                .isInstanceOf(ProblemReportPdfService.Made.class);
        try (FullSlots full = FullSlots.of(ProblemReportPdfService.SLOTS)) {
            assertThat(full).isNotNull();
            assertThat(make("0".repeat(32))).isInstanceOf(ProblemReportPdfService.NotThere.class);
        }
    }

    private ProblemReportPdfService.Outcome make(String token) {
        ReportPdfRequest.Places places = new ReportPdfRequest.Places(
                "https://id.test.example/report", "https://id.test.example/static/verifier.js", "0".repeat(64));
        return application
                .the(ProblemReportPdfService.class)
                .make(new ReportPdfRequest(SomeReports.SUBJECT, token, Language.ENGLISH, places));
    }
}
