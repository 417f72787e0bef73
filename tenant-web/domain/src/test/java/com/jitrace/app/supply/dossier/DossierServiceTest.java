package com.jitrace.app.supply.dossier;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.media.MediaUploadService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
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
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DossierServiceTest {
    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Dossiers");

    @TempDir
    Path folder;

    @Test
    void aDossierWaitsForItsSlotAndTheChainsProgramVerifiesIt() throws Exception {
        ProductId product = brand.product("Shaft");
        String drawing = describe(brand.gtin(1));
        String ref = brand.codes(product, 2);
        MovementService movementService = application.the(MovementService.class);
        assertThat(brand.as(
                        Role.BRAND_ADMIN,
                        () -> movementService.record(new ReleaseGoodsCommand(
                                new GoodsSelection.Range(new BatchRef(ref), 0, 1), Optional.empty()))))
                .isInstanceOf(RecordingResult.Waiting.class);
        application.settle();
        DossierService dossierService = application.the(DossierService.class);
        DossierService.Outcome outcome = FullSlots.holdUp(
                DossierWriter.SLOTS, () -> brand.as(Role.BRAND_ADMIN, () -> dossierService.read(ref + "/1")));
        assertThat(outcome).isInstanceOf(DossierService.Made.class);
        DossierFile made = ((DossierService.Made) outcome).zip();
        Path zip = folder.resolve("item.zip");
        try (InputStream content = made.content()) {
            assertThat(Files.copy(content, zip)).isEqualTo(made.bytes());
        }
        assertThat(verify(zip))
                .contains(
                        "sound: the pack of " + ref + "/1",
                        "1 validators signed",
                        "stated, not proved: documents/" + drawing + " · Drawing");
    }

    /** Gives the product a document, which is in the database in parts, and returns its hash. */
    private String describe(String gtin) throws IOException {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        try (PDDocument document = new PDDocument()) {
            document.addPage(new PDPage());
            document.save(pdf);
        }
        MediaUploadService mediaUploadService = application.the(MediaUploadService.class);
        MediaUploadService.Taking taken =
                brand.as(Role.BRAND_ADMIN, () -> mediaUploadService.take(new ByteArrayInputStream(pdf.toByteArray())));
        String hash = ((MediaUploadService.Taken) taken).hash();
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
        ProductService productService = application.the(ProductService.class);
        assertThat(brand.as(Role.BRAND_ADMIN, () -> productService.take(form)))
                .isInstanceOf(ProductService.Described.class);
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
