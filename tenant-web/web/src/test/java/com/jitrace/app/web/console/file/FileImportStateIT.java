package com.jitrace.app.web.console.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.LargeImportService;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.site.SiteImporter;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.SmallTableReading;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.file.LargeImportCheckJob.View;
import com.jitrace.app.web.testing.TestBrand;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** Follows a person's file as its page does: a large one through its jobs, and one whose encoding is unclear. */
class FileImportStateIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Large files");
    private static final View FIRST_PAGE = new View(1, Language.ENGLISH);
    private static final Charset GBK = Charset.forName("GB18030");
    private static final int ROWS = 300;

    private final FileUploadService fileUploadService = APPLICATION.the(FileUploadService.class);
    private final LargeImportService largeImportService = APPLICATION.the(LargeImportService.class);

    private static <T> T asAdmin(ThrowingSupplier<T> step) {
        return BRAND.organisation.as(Role.BRAND_ADMIN, () -> Assertions.assertDoesNotThrow(step));
    }

    private static void doAsAdmin(Executable step) {
        asAdmin(() -> {
            step.execute();
            return true;
        });
    }

    private String upload(String text, Charset charset) {
        return asAdmin(() -> fileUploadService.upload(SiteImporter.KIND, text.getBytes(charset), ImportOptions.NONE));
    }

    private static String largeFile(String lastRow) {
        String remark = "x".repeat(SmallTableReading.FILE_BYTES_MAX / ROWS + 1);
        return IntStream.range(1, ROWS)
                .mapToObj(row -> "Store " + row + ",DE-BY," + remark + "\n")
                .collect(Collectors.joining("", "name,region,xyz\n", lastRow));
    }

    private static FileImportState state(String id, View view) {
        return asAdmin(() -> APPLICATION.the(FileImportStateReader.class).read(id, view, true));
    }

    private static FileImportState afterItsJob(String id, View view) {
        assertThat(state(id, view)).isInstanceOf(FileImportState.Waiting.class);
        APPLICATION.settle();
        return state(id, view);
    }

    private static ImportPreview preview(String id) {
        return ((FileImportState.Open) state(id, FIRST_PAGE)).preview();
    }

    private void commit(String id) {
        doAsAdmin(() -> largeImportService.start(id, FIRST_PAGE.json(), Optional.of(ImportOptions.NONE)));
    }

    @Test
    void aLargeFileIsReadCheckedAndRecordedByJobsAndOnlyWhenItHasNoFault() {
        String id = upload(largeFile("Last store,Nowhere,x"), StandardCharsets.UTF_8);

        assertThat(asAdmin(() -> APPLICATION.the(FileImportService.class).find(id)))
                .isEmpty();
        assertThat(BRAND.organisation.as(Role.BRAND_USER, () -> largeImportService.find(id)))
                .isEmpty();
        ImportPreview preview = ((FileImportState.Open) afterItsJob(id, FIRST_PAGE)).preview();
        assertThat(preview.faults()).map(ImportPreview.FaultLine::line).containsExactly(ROWS + 1);
        assertThat(preview.changes().getFirst().subject()).contains("Store 1");

        ImportPreview second = ((FileImportState.Open) afterItsJob(id, new View(2, Language.CHINESE))).preview();
        assertThat(second.changes().getFirst().line())
                .isEqualTo(preview.changes().getLast().line() + 1);
        assertThat(second.summary()).contains("行");

        commit(id);
        assertThat(((FileImportState.Open) afterItsJob(id, FIRST_PAGE)).refusal())
                .contains(String.valueOf(ROWS + 1));
        assertThat(asAdmin(() -> largeImportService.find(id))
                        .flatMap(LargeImportService.LargeFile::job)
                        .map(Job::reason))
                .contains("import.not-recorded");
        assertThat(BRAND.admin.list("sites").toString()).doesNotContain("Store");

        doAsAdmin(() -> APPLICATION
                .the(FileImportService.class)
                .correct(
                        id,
                        file -> new ImportCorrections(
                                ColumnChoices.NONE, List.of(new ImportCorrections.Cell(ROWS + 1, 1, "DE-HH")))));
        assertThat(((FileImportState.Open) afterItsJob(id, FIRST_PAGE))
                        .preview()
                        .good())
                .isTrue();
        commit(id);
        assertThat(((FileImportState.Committed) afterItsJob(id, FIRST_PAGE))
                        .receipt()
                        .file()
                        .recorded())
                .isEqualTo(ROWS);
    }

    @Test
    void aCancelledCheckAndAnUnreadableLargeFileSayWhy() {
        String id = upload(largeFile("\"Last store,DE-BY,x"), StandardCharsets.UTF_8);
        String job = ((FileImportState.Waiting) state(id, FIRST_PAGE)).job().id();
        asAdmin(() -> APPLICATION.the(JobService.class).cancel(job));

        assertThat(((FileImportState.Unchecked) state(id, FIRST_PAGE)).reason()).contains("cancelled");
        doAsAdmin(() -> largeImportService.start(id, FIRST_PAGE.json(), Optional.empty()));
        assertThat(((FileImportState.Unchecked) afterItsJob(id, FIRST_PAGE)).reason())
                .containsIgnoringCase("quot");
    }

    @Test
    void anUnclearEncodingIsNamedByAProgramAndProposedToAPersonWhoHasRecordedSuchAFile() {
        String file = "name,region\n上海,CN-SH";

        assertThat(BRAND.admin
                        .upload("sites/imports", "text/csv", file.getBytes(GBK))
                        .faults())
                .containsExactly("table.encoding-unclear");
        assertThat(BRAND.admin
                        .upload("dry-runs/sites?charset=GBK", "text/csv", file.getBytes(GBK))
                        .expect(200)
                        .text())
                .contains("read as GBK, which gives “上海”");

        String id = upload(file, GBK);
        assertThat(((FileImportState.Open) state(id, FIRST_PAGE)).preview().encodings())
                .map(ImportPreview.Choice::value)
                .contains(GBK.name());
        String again = asAdmin(() -> fileUploadService.uploadAgain(id, GBK));
        assertThat(((FileImportState.Open) state(again, FIRST_PAGE))
                        .preview()
                        .changes()
                        .getFirst()
                        .subject())
                .contains("上海");

        String next = "name,region\n北京,CN-BJ";
        assertThat(preview(upload(next, GBK)).changes().toString()).doesNotContain("北京");
        ImportOptions inChina = ImportOptions.of(ImportOptions.USUAL_CHARSET, GBK.name());
        assertThat(preview(asAdmin(() -> fileUploadService.upload(SiteImporter.KIND, next.getBytes(GBK), inChina)))
                        .changes()
                        .toString())
                .contains("北京");
        asAdmin(() -> APPLICATION.the(FileImportService.class).commit(again, ImportOptions.NONE, 1));
        ImportPreview proposed = preview(upload(next, GBK));
        assertThat(proposed.changes().getFirst().subject()).contains("北京");
        assertThat(proposed.encodingUnsure()).isTrue();
        assertThat(BRAND.admin
                        .upload("sites/imports", "text/csv", next.getBytes(GBK))
                        .faults())
                .containsExactly("table.encoding-unclear");
    }
}
