package com.jitrace.app.goods.media;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.report.SomeReports;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Anyone can send photos with a report, without an account. */
class PhotosOfReportsTest {
    private final TestApplication application = TestApplication.running();
    private final ProblemReportService problemReportService = application.the(ProblemReportService.class);

    @Test
    void photosAreCountedBeforeOneOfThemIsDecoded() throws Exception {
        // the first brand comes with the operators, who read reports about unknown codes
        assertThat(TestOrganisation.brand(application, "Photographed").id()).isNotNull();
        try (FullSlots full = FullSlots.of(ReencodedPicture.SLOTS)) {
            assertThat(full).isNotNull();
            assertThat(report(ProblemReportService.PHOTOS_MAX + 1))
                    .isInstanceOfSatisfying(
                            ProblemReportService.NotReported.class,
                            not -> assertThat(not.codes()).containsExactly("report.photos-many"));
        }
        assertThat(FullSlots.holdUp(ReencodedPicture.SLOTS, () -> report(ProblemReportService.PHOTOS_MAX)))
                .isInstanceOf(ProblemReportService.Reported.class);
    }

    private ProblemReportService.Outcome report(int photos) throws IOException {
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(30, 20, BufferedImage.TYPE_INT_RGB), "jpg", jpeg);
        return problemReportService.report(
                SomeReports.SUBJECT,
                new ProblemReportDescription(ProblemReportKind.DIFFERS, "torn seal", "", "", ""),
                Collections.nCopies(photos, jpeg.toByteArray()),
                new ReportedVerdict("en", "{}", new byte[0]));
    }
}
