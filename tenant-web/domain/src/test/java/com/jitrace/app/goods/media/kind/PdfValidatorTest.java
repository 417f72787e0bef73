package com.jitrace.app.goods.media.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.kind.FileFormatCheck.Faulty;
import com.jitrace.app.goods.media.kind.FileFormatCheck.Whole;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDDocumentNameDictionary;
import org.apache.pdfbox.pdmodel.PDEmbeddedFilesNameTreeNode;
import org.apache.pdfbox.pdmodel.common.filespecification.PDComplexFileSpecification;
import org.apache.pdfbox.pdmodel.common.filespecification.PDEmbeddedFile;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionJavaScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PdfValidatorTest {
    private static final String TAKEN = MediaKind.PDF.name();
    private static final String ONE_PAGE = """
            %PDF-1.5
            1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj
            2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
            3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 99 99]>> endobj
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"40,true", "128,false", "128,true", "256,false", "256,true"})
    void aDocumentThatIsLockedAgainstChangesIsDecryptedAndChecked(int keyBits, boolean compressed) throws IOException {
        assertThat(check(SomeFiles.pdf(compressed, document -> protect(document, "", keyBits))))
                .isEqualTo(TAKEN);
        assertThat(check(SomeFiles.pdf(compressed, document -> {
                    document.getDocumentCatalog().setOpenAction(new PDActionJavaScript("app.alert(1)"));
                    protect(document, "", keyBits);
                })))
                .isEqualTo("file.active");
        assertThat(check(SomeFiles.pdf(compressed, document -> protect(document, "secret", keyBits))))
                .isEqualTo("file.locked");
    }

    @ParameterizedTest
    @CsvSource({"certificate.XML,true", "proof.json,true", "Original.odt,true", "values.xml.exe,false", "run,false"})
    void aDocumentMayCarryItsDataButNoProgram(String name, boolean isTaken) throws IOException {
        assertThat(check(SomeFiles.pdf(true, document -> attach(document, name))))
                .isEqualTo(isTaken ? TAKEN : "file.active");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u00EF\u00BB\u00BF", "\r\n\r\n", "<!-- portal -->\n"})
    void aFewBytesAroundTheDocumentDoNotMatter(String extra) throws IOException {
        for (boolean compressed : new boolean[] {true, false}) {
            byte[] plain = SomeFiles.pdf(compressed, document -> {});
            assertThat(check(SomeFiles.join(SomeFiles.latin(extra), plain))).isEqualTo(TAKEN);
            assertThat(check(SomeFiles.join(plain, SomeFiles.latin(extra), new byte[4_096])))
                    .isEqualTo(TAKEN);
        }
    }

    @Test
    void theWordForAnActionIsNoAction() throws IOException {
        assertThat(check(SomeFiles.pdf(false, document -> {
                    document.getDocumentInformation().setTitle("Manual /JavaScript /Encrypt ");
                    COSDictionary anchors = new COSDictionary();
                    anchors.setItem("Launch", new COSArray());
                    document.getDocumentCatalog().getCOSObject().setItem(COSName.DESTS, anchors);
                })))
                .isEqualTo(TAKEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4 0 obj <</S/Launch/F(a.exe)>> endobj",
                "4 0 obj <</Kids[<</A<</S/SubmitForm>>>>]>> endobj",
                "4 0 obj <</S 5 0 R>> endobj\n5 0 obj /ImportData endobj",
                "4 0 obj <</S/Rendition/JS(app.alert)>> endobj",
                "4 0 obj <</Subtype/RichMedia>> endobj"
            })
    void anActionIsFoundAlsoInADocumentThatViewersMustRepair(String objects) throws IOException {
        assertThat(check(withoutTable(new byte[0]))).isEqualTo(TAKEN);
        assertThat(check(withoutTable(SomeFiles.latin(objects)))).isEqualTo("file.active");
    }

    @Test
    void aDocumentThatEndsAfterAnEarlierEndMarkerIsCutOff() throws IOException {
        assertThat(check(SomeFiles.join(SomeFiles.pdf(), SomeFiles.latin("9 0 obj\n<</Length 9000>>stream\nabc"))))
                .isEqualTo("file.cut-off");
    }

    @Test
    void aHeaderAndAnEndMarkerAreNoDocument() throws IOException {
        assertThat(check(SomeFiles.latin("%PDF-1.5\nxref\n0 1\ntrailer\n<<>>\nstartxref\n9\n%%EOF\n")))
                .isEqualTo("file.damaged");
    }

    @ParameterizedTest
    @CsvSource({"' ',100,''", "[],20,''", "' ',1,/DecodeParms<</Predictor 12/Columns 200000000>>"})
    void aSmallFileThatNeedsTooMuchMemoryIsRefused(String filler, int millions, String parameters) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(SomeFiles.latin("5 0 ["));
            for (int i = 0; i < millions; i++) {
                out.write(SomeFiles.latin(filler.repeat(1_000_000)));
            }
        }
        String head = "4 0 obj <</Type /ObjStm/N 1/First 4/Filter/FlateDecode%s/Length %d>>stream\n"
                .formatted(parameters, packed.size());
        assertThat(check(withoutTable(SomeFiles.join(
                        SomeFiles.latin(head), packed.toByteArray(), SomeFiles.latin("\nendstream\nendobj")))))
                .isEqualTo("file.too-complex");
    }

    @Test
    void theNamesOfAnUploadDoNotStayInPdfBoxsCache() throws IOException {
        COSName cached = COSName.getPDFName("OfAnUpload");
        assertThat(check(withoutTable(SomeFiles.latin("4 0 obj /OfAnUpload endobj"))))
                .isEqualTo(TAKEN);
        assertThat(COSName.getPDFName("OfAnUpload")).isNotSameAs(cached);
        assertThat(COSName.getPDFName("Type")).isSameAs(COSName.TYPE);
    }

    private static byte[] withoutTable(byte[] objects) {
        return SomeFiles.join(
                SomeFiles.latin(ONE_PAGE), objects, SomeFiles.latin("\ntrailer\n<</Root 1 0 R>>\n%%EOF\n"));
    }

    private static void protect(PDDocument document, String passwordToOpen, int keyBits) {
        StandardProtectionPolicy policy =
                new StandardProtectionPolicy("owner", passwordToOpen, new AccessPermission(0));
        policy.setEncryptionKeyLength(keyBits);
        try {
            document.protect(policy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void attach(PDDocument document, String name) {
        PDComplexFileSpecification specification = new PDComplexFileSpecification();
        specification.setFile(name);
        try {
            specification.setEmbeddedFile(new PDEmbeddedFile(document, new ByteArrayInputStream(new byte[9])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        PDEmbeddedFilesNameTreeNode files = new PDEmbeddedFilesNameTreeNode();
        files.setNames(Map.of(name, specification));
        PDDocumentNameDictionary names = new PDDocumentNameDictionary(document.getDocumentCatalog());
        names.setEmbeddedFiles(files);
        document.getDocumentCatalog().setNames(names);
    }

    /** The kind of a file that is taken, or the key of its refusal. */
    private String check(byte[] content) throws IOException {
        FileFormatCheck found = FileFormatCheck.of(Files.write(folder.resolve("file"), content));
        return found instanceof Faulty faulty
                ? faulty.fault().key()
                : ((Whole) found).kind().name();
    }
}
