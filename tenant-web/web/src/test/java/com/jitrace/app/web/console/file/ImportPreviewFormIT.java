package com.jitrace.app.web.console.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ImportPreviewFormIT {
    @Test
    void aColumnThatMarksRowsIsShownAsUnderstood() {
        TestBrand brand = TestBrand.shared();
        Batch tea = brand.issued(brand.product("Tea"), 2);
        byte[] file = ("code,作废状态\n" + tea.code(0) + ",未作废\n" + tea.code(1) + ",已作废").getBytes(StandardCharsets.UTF_8);
        ImportResult.Preview preview = (ImportResult.Preview) brand.organisation.as(
                Role.BRAND_ADMIN,
                () -> TestApplication.running().the(MovementImportService.class).read("release", file, ZoneOffset.UTC));

        ImportPreviewForm form = new ImportPreviewForm(preview.check(), Texts.in(Language.ENGLISH));
        assertThat(form.columns().get(1).meanings())
                .map(ImportPreview.Choice::label)
                .startsWith("Marks rows that are not recorded", "Not used, and record these rows");
        for (Language language : Language.CONSOLE) {
            Texts texts = Texts.in(language);
            assertThat(new ImportPreviewForm(preview.check(), texts)
                            .faults()
                            .getFirst()
                            .advice())
                    .contains(texts.say("movements.leave-out"))
                    .doesNotContain("REST", "ignore=");
        }
    }
}
