package com.jitrace.app.web.rest.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.console.file.ImportPreview;
import com.jitrace.app.web.console.file.ImportPreviewForm;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A file with a cap maker's hidden codes gives none of them away while it waits for its confirmation. */
class HiddenCodeFilesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Unconfirmed caps");
    private static final String HIDDEN = "9c41e07ab3d25f68";
    private static final String OTHER_HIDDEN = "27f0d8c6a91b4e53";

    private final FileImportService fileImportService = APPLICATION.the(FileImportService.class);
    private final FileUploadService fileUploadService = APPLICATION.the(FileUploadService.class);
    private final Batch caps = BRAND.issued(BRAND.product("Liquor"), 2);

    @Test
    void anUnconfirmedListOfCapsIsStoredEncryptedAndPreviewedWithoutItsHiddenCodes() {
        String id = BRAND.organisation.as(
                Role.BRAND_ADMIN, () -> upload("盖码,内码\n5be2a7f01c9d3846," + HIDDEN + "\ne80c3d94f7a1562b," + HIDDEN));
        ImportFileCheck check = ((ImportResult.Preview) BRAND.organisation.as(
                        Role.BRAND_ADMIN, () -> fileImportService.look(id, new ImportFileCheck.Window(0, 10))))
                .check();
        ImportPreviewForm preview = new ImportPreviewForm(check, Texts.in(Language.ENGLISH));

        assertThat(check.file().cell(2, "hidden-code")).isEqualTo(HIDDEN);
        assertThat(stored(id)).doesNotContain(HIDDEN);
        assertThat(preview.columns().getFirst().sample()).contains("5be2a7f01c9d3846");
        assertThat(preview.faults()).map(ImportPreview.FaultLine::column).contains("内码");
        assertThat(List.of(preview.columns(), preview.faults(), preview.notes()).toString())
                .doesNotContain(HIDDEN);
    }

    @Test
    void aListOfMovementsWithHiddenCodesIsEncryptedAndItsFaultyRowsOmitThem() {
        String id = BRAND.user
                .csv(
                        "imports?act=release",
                        "code,暗码",
                        caps.code(0) + "," + HIDDEN,
                        caps.mistyped(1) + "," + OTHER_HIDDEN)
                .expect(201)
                .object()
                .getString("id");

        assertThat(stored(id)).doesNotContain(HIDDEN);
        assertThat(BRAND.user.get("imports/" + id + "/bad-rows.csv").expect(200).text())
                .contains(caps.mistyped(1))
                .doesNotContain(OTHER_HIDDEN);
        BRAND.user.record("imports/" + id + "/commits", Body.of("leaveOut", true));
        assertThat(stored(id)).doesNotContain(HIDDEN);
    }

    @Test
    void aFileNearTheLimitOfTextIsReadBackWhole() {
        String row = "\n5be2a7f01c9d3846," + HIDDEN + "," + "x".repeat(700);

        Optional<Integer> rows = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> fileImportService.checkAgain(
                        upload("盖码,内码,备注" + row.repeat(12_000)),
                        preview -> preview.check().rowCount()));

        assertThat(rows).contains(12_000);
    }

    private String upload(String file) {
        try {
            return fileUploadService.upload(
                    SerialImporter.KIND,
                    file.getBytes(StandardCharsets.UTF_8),
                    ImportOptions.of("gtin", caps.gtin()).with("random", true),
                    NamedColumnChoices.NONE);
        } catch (UnreadableTableException e) {
            throw new AssertionError(e);
        }
    }

    /** Every column of the file's row. */
    private static String stored(String id) {
        return TestSessions.readOnly(
                        BRAND.organisation.id(),
                        session -> Sql.of("SELECT * FROM file_import WHERE id = ?", id)
                                .first(session, row -> {
                                    StringBuilder all = new StringBuilder();
                                    for (int column = 1;
                                            column <= row.getMetaData().getColumnCount();
                                            column++) {
                                        all.append(row.getString(column));
                                    }
                                    return all.toString();
                                }))
                .orElseThrow();
    }
}
