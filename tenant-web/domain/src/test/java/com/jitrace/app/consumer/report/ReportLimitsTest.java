package com.jitrace.app.consumer.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.organisation.upkeep.TestSweeps;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ReportLimitsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Reported");
    private final String ref = brand.codes(brand.product("Bag"), 2);
    private final Databases databases = APPLICATION.the(Databases.class);
    private final ProblemReportService problemReportService = APPLICATION.the(ProblemReportService.class);
    private final ProblemReportHandlingService problemReportHandlingService =
            APPLICATION.the(ProblemReportHandlingService.class);

    @Test
    void oneCodeDoesNotFillTheInboxAndPhotosHaveAQuota() throws IOException {
        ProblemReport oldest = find(reportWithContact());
        APPLICATION.clock().move(Duration.ofSeconds(1));
        for (int i = 0; i < ProblemReportService.NEW_OF_ITEM_MAX; i++) {
            assertThat(report(1, List.of())).isInstanceOf(ProblemReportService.Reported.class);
        }
        assertThat(report(1, List.of())).isEqualTo(new ProblemReportService.NotReported(List.of("report.item-full")));
        change("UPDATE problem_report SET status = 'CLOSED' WHERE item_index = 1");
        assertThat(brand.as(
                                Role.BRAND_USER,
                                () -> problemReportHandlingService
                                        .page(ProblemReportFilter.ALL, ListQuery.FIRST_PAGE)
                                        .rows())
                        .getFirst()
                        .id())
                .isEqualTo(oldest.id());

        change(
                "UPDATE problem_report SET stored_bytes = stored_bytes * ? WHERE item_index = 0",
                ProblemReportService.STORED_BYTES_MAX);
        assertThat(report(0, photo())).isEqualTo(new ProblemReportService.NotReported(List.of("report.photos-full")));
        assertThat(report(0, List.of())).isInstanceOf(ProblemReportService.Reported.class);
        brand.as(Role.BRAND_ADMIN, () -> problemReportHandlingService.erase(oldest.id()));
        assertThat(report(0, photo())).isInstanceOf(ProblemReportService.Reported.class);
    }

    @Test
    void aReportIsErasedByItsAuthorOrItsTermAndItsContactWithTheBrand() throws IOException {
        String withdrawn = reportWithContact();
        String old = reportWithContact();
        String open = reportWithContact();
        assertThat(problemReportService.erase(subject(0), "0".repeat(32))).isFalse();
        assertThat(problemReportService.erase(subject(0), withdrawn)).isTrue();
        change(
                "UPDATE problem_report SET changed_at = ? WHERE id = ?",
                TestSweeps.daysAgo(731),
                find(old).id());
        runDueChore();
        for (String token : List.of(withdrawn, old)) {
            assertThat(find(token).words())
                    .isEqualTo(new ProblemReportDescription(ProblemReportKind.COPIED, "", "", "DE-HH", ""));
            assertThat(find(token).contact()).isEmpty();
        }
        assertThat(TestSessions.inTransaction(
                        brand.id(),
                        Sql.of("SELECT report_id FROM report_photo UNION SELECT report_id FROM report_answer")::texts))
                .containsExactly(find(open).id());
        assertThat(problemReportService.file(subject(0), open).orElseThrow().photos())
                .as("the photo that the erased reports had too")
                .hasSize(1);
        assertThat(find(open).contact()).isNotEmpty();
        brand.leave();
        runDueChore();
        assertThat(find(open).contact()).isEmpty();
        assertThat(problemReportService.reach(subject(0), open, "again", Language.ENGLISH))
                .isFalse();
        assertThat(storedFiles()).as("a photo and a verdict").hasSize(2);
        assertThat(problemReportService.erase(subject(0), open)).isTrue();
        assertThat(storedFiles()).isEmpty();
    }

    private List<String> storedFiles() {
        return TestSessions.inTransaction(
                brand.id(),
                Sql.of("SELECT hash FROM stored_file_part UNION SELECT hash FROM stored_file_owner")::texts);
    }

    private void runDueChore() {
        assertThat(isDue()).isTrue();
        APPLICATION.the(ProblemReportErasureTask.class).run(brand.id());
        assertThat(isDue()).isFalse();
    }

    private boolean isDue() {
        ScheduledTask.Schedule schedule =
                APPLICATION.the(ProblemReportErasureTask.class).schedule(brand.id());
        long now = APPLICATION.clock().millis();
        return databases.inTransaction(brand.id(), () -> schedule.dueAt(new ScheduledTask.Look(now, false)) <= now);
    }

    private String reportWithContact() throws IOException {
        String token = ((ProblemReportService.Reported) report(0, photo())).token();
        assertThat(problemReportService.reach(subject(0), token, "buyer@home.example", Language.CHINESE))
                .isTrue();
        return token;
    }

    private ProblemReport find(String token) {
        return problemReportService.find(subject(0), token).orElseThrow();
    }

    private ProblemReportService.Outcome report(int item, List<byte[]> photos) {
        return problemReportService.report(
                subject(item),
                new ProblemReportDescription(ProblemReportKind.COPIED, "Twice", "Market", "DE-HH", "Hamburg"),
                photos,
                new ReportedVerdict("en", "{}", new byte[] {1}));
    }

    private ProblemReport.Subject subject(int item) {
        return new ProblemReport.Subject("", TestCodes.of(ref).code(item).value(), "OPEN");
    }

    private static List<byte[]> photo() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(200, 200, BufferedImage.TYPE_INT_RGB), "png", file);
        return List.of(file.toByteArray());
    }

    private void change(String sql, Object... values) {
        TestSessions.inTransaction(brand.id(), session -> {
            Sql.of(sql, values).execute(session);
            return true;
        });
    }
}
