package com.jitrace.app.supply.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.media.TakingFiles;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.FullSlots;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.cli.Main;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MakingDossiersTest {
    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Dossiers");

    @TempDir
    Path folder;

    @Test
    void aDossierWaitsForItsSlotAndTheChainsProgramVerifiesIt() throws Exception {
        String product = brand.product("Shaft");
        String drawing = describe(brand.gtin(1));
        String ref = brand.codes(product, 2);
        RecordingMovements movements = application.the(RecordingMovements.class);
        assertThat(brand.as(
                        Role.BRAND_ADMIN,
                        () -> movements.record(new ReleaseGoods(new Selection.Range(ref, 0, 1), Optional.empty()))))
                .isInstanceOf(Recorded.Waiting.class);
        application.settle();
        MakingDossiers making = application.the(MakingDossiers.class);
        MakingDossiers.Outcome outcome =
                FullSlots.holdUp(DossierWriter.SLOTS, () -> brand.as(Role.BRAND_ADMIN, () -> making.read(ref + "/1")));
        assertThat(outcome).isInstanceOf(MakingDossiers.Made.class);
        DossierFile made = ((MakingDossiers.Made) outcome).zip();
        Path zip = folder.resolve("item.zip");
        try (InputStream content = made.content()) {
            assertThat(Files.copy(content, zip)).isEqualTo(made.bytes());
        }
        assertThat(verify(zip)).contains("sound: the pack of " + ref + "/1").contains("1 validators signed");
        try (ZipFile files = new ZipFile(zip.toFile())) {
            assertThat(files.getEntry("documents/" + drawing).getComment()).isEqualTo("Drawing");
        }
    }

    /** Gives the product a document, which is in the database in parts, and returns its hash. */
    private String describe(String gtin) throws IOException {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage());
            document.save(pdf);
        }
        TakingFiles taking = application.the(TakingFiles.class);
        TakingFiles.Taking taken =
                brand.as(Role.BRAND_ADMIN, () -> taking.take(new ByteArrayInputStream(pdf.toByteArray())));
        String hash = ((TakingFiles.Taken) taken).hash();
        ProductForm form = new ProductForm(
                gtin,
                "Shaft",
                "",
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new ProductForm.Media(hash, "Drawing", "en")));
        DescribingProducts describing = application.the(DescribingProducts.class);
        assertThat(brand.as(Role.BRAND_ADMIN, () -> describing.take(form)))
                .isInstanceOf(DescribingProducts.Described.class);
        application.settle();
        return hash;
    }

    /** What {@code chain.jar verify} prints. */
    private static String verify(Path zip) throws Exception {
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "verify",
                        zip.toString())
                .redirectErrorStream(true)
                .start();
        String printed = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(program.waitFor()).as(printed).isZero();
        return printed;
    }
}
