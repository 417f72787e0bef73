package com.jitrace.app.goods.media.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.media.kind.FileFormatCheck.Faulty;
import com.jitrace.app.goods.media.kind.FileFormatCheck.Whole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionJavaScript;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileFormatCheckTest {
    @TempDir
    Path folder;

    @Test
    void aWholeFileOfEachKindIsKnownByItsBytes() {
        assertThat(look(SomeFiles.pdf())).isEqualTo(new Whole(MediaKind.PDF));
        assertThat(look(SomeFiles.pdf(false, document -> {}))).isEqualTo(new Whole(MediaKind.PDF));
        assertThat(look(SomeFiles.mp4())).isEqualTo(new Whole(MediaKind.MP4));
        assertThat(look(SomeFiles.webm())).isEqualTo(new Whole(MediaKind.WEBM));
        assertThat(look(SomeFiles.webm("webm", 1, true))).isEqualTo(new Whole(MediaKind.WEBM));
    }

    @Test
    void whatIsCutOffIsToldSoWhereverItWasCut() {
        byte[] pdf = SomeFiles.pdf();
        int end = new String(pdf, StandardCharsets.ISO_8859_1).lastIndexOf("%%EOF") + 5;
        allCuts(Arrays.copyOf(pdf, end), 8);
        allCuts(SomeFiles.mp4(), 32);
        int header = new String(SomeFiles.webm(), StandardCharsets.ISO_8859_1).indexOf("webm") + 4;
        allCuts(SomeFiles.webm(), header);
    }

    /** With fewer than {@code known} bytes, the kind of the file cannot be recognised. */
    private void allCuts(byte[] whole, int known) {
        for (int length = 0; length < whole.length; length++) {
            FileFormatCheck found = look(Arrays.copyOf(whole, length));
            assertThat(found).as("%s of %s bytes", length, whole.length).isInstanceOf(Faulty.class);
            if (length >= known) {
                assertThat(((Faulty) found).fault())
                        .as("%s of %s bytes", length, whole.length)
                        .isEqualTo(MediaRefusalReason.CUT_OFF);
            }
        }
    }

    @Test
    void aLiveRecordingThatEndsInsideABlockIsCutOff() {
        byte[] live = SomeFiles.webm("webm", 1, true);
        for (int missing = 1; missing < SomeFiles.PICTURES.length; missing++) {
            assertThat(fault(Arrays.copyOf(live, live.length - missing))).isEqualTo(MediaRefusalReason.CUT_OFF);
        }
    }

    @Test
    void aVideoWhoseTableComesLastIsCutOffToo() {
        byte[] first = SomeFiles.mp4();
        int movie = new String(first, StandardCharsets.ISO_8859_1).indexOf("moov") - 4;
        int data = new String(first, StandardCharsets.ISO_8859_1).indexOf("mdat") - 4;
        byte[] without = Arrays.copyOf(first, movie);
        byte[] pictures = Arrays.copyOfRange(first, data, first.length);
        byte[] table = Arrays.copyOfRange(first, movie, data);
        assertThat(look(SomeFiles.join(without, pictures, table))).isEqualTo(new Whole(MediaKind.MP4));
        assertThat(fault(SomeFiles.join(without, pictures))).isEqualTo(MediaRefusalReason.CUT_OFF);
        assertThat(fault(SomeFiles.join(without, table, SomeFiles.box("mdat")))).isEqualTo(MediaRefusalReason.CUT_OFF);
    }

    @Test
    void bytesBehindTheEndCanHideAnotherFile() {
        byte[] zip = SomeFiles.join(SomeFiles.latin("PK\u0003\u0004"), SomeFiles.PICTURES);
        assertThat(fault(SomeFiles.join(SomeFiles.pdf(), zip, zip, zip))).isEqualTo(MediaRefusalReason.TRAILING);
        assertThat(fault(SomeFiles.join(SomeFiles.mp4(), zip))).isEqualTo(MediaRefusalReason.TRAILING);
        assertThat(fault(SomeFiles.join(SomeFiles.webm(), zip))).isEqualTo(MediaRefusalReason.TRAILING);
        assertThat(fault(SomeFiles.join(SomeFiles.webm("webm", 1, true), zip))).isEqualTo(MediaRefusalReason.TRAILING);
        byte[] room = SomeFiles.join(new byte[] {(byte) 0xEC, (byte) 0x85}, SomeFiles.latin("PK\u0003\u0004!"));
        assertThat(fault(SomeFiles.join(SomeFiles.webm(), room)))
                .as("an element that may hold anything, behind the segment")
                .isEqualTo(MediaRefusalReason.TRAILING);
    }

    @Test
    void anotherFileUnderAGoodNameIsNotTaken() {
        for (String other : new String[] {
            "",
            "x",
            "<!DOCTYPE html><script>alert(1)</script>",
            "<svg xmlns=\"http://www.w3.org/2000/svg\"/>",
            "PK\u0003\u0004 a workbook",
            "PK\u0003\u0004 a.pdf%PDF-1.7 stored in a ZIP file",
            "MZ a program"
        }) {
            assertThat(fault(SomeFiles.latin(other))).as(other).isEqualTo(MediaRefusalReason.UNKNOWN);
        }
        assertThat(fault(SomeFiles.webm("matroska", 1, false))).isEqualTo(MediaRefusalReason.UNKNOWN);
        byte[] heic =
                SomeFiles.box("ftyp", SomeFiles.latin("heic"), SomeFiles.number(0, 4), SomeFiles.latin("mif1heic"));
        assertThat(fault(heic)).isEqualTo(MediaRefusalReason.UNKNOWN);
    }

    @Test
    void theVideoOfAnIphoneIsTaken() {
        String mov = new String(SomeFiles.mp4(), StandardCharsets.ISO_8859_1).replaceAll("isom|iso2|avc1|mp41", "qt  ");
        assertThat(look(SomeFiles.latin(mov))).isEqualTo(new Whole(MediaKind.MP4));
    }

    @Test
    void soundAloneIsNoVideo() {
        assertThat(fault(SomeFiles.mp4("soun", new byte[0]))).isEqualTo(MediaRefusalReason.UNKNOWN);
        assertThat(fault(SomeFiles.webm("webm", 2, false))).isEqualTo(MediaRefusalReason.UNKNOWN);
    }

    @Test
    void aVideoThatSaysWhereItWasFilmedIsNotTaken() {
        byte[] place = SomeFiles.box("\u00A9xyz", SomeFiles.latin("\0\u0012\u0015\u00C7+53.5510+009.9936/"));
        assertThat(fault(SomeFiles.mp4("vide", SomeFiles.box("udta", place)))).isEqualTo(MediaRefusalReason.PLACE);
        byte[] key = SomeFiles.box("meta", SomeFiles.latin("....mdtacom.apple.quicktime.location.ISO6709...."));
        assertThat(fault(SomeFiles.mp4("vide", key))).isEqualTo(MediaRefusalReason.PLACE);
        assertThat(look(SomeFiles.mp4("vide", SomeFiles.box("udta", SomeFiles.box("name", SomeFiles.latin("Demo"))))))
                .isEqualTo(new Whole(MediaKind.MP4));
    }

    @Test
    void boxesOfCamerasAreSkippedUnlessTheyHoldAPlace() {
        for (String own : List.of("sefd", "thum", "uuid")) {
            assertThat(look(SomeFiles.join(SomeFiles.mp4(), SomeFiles.box(own, SomeFiles.PICTURES))))
                    .isEqualTo(new Whole(MediaKind.MP4));
        }
        byte[] xmp = SomeFiles.latin("................<x exif:GPSLatitude='53,33N'/>");
        assertThat(fault(SomeFiles.join(SomeFiles.mp4(), SomeFiles.box("uuid", xmp))))
                .isEqualTo(MediaRefusalReason.PLACE);
        for (byte[] place : List.of(
                SomeFiles.box("gps ", new byte[16]),
                SomeFiles.box("udta", SomeFiles.box("XMP_", xmp)),
                SomeFiles.box("stbl", SomeFiles.box("stsd", new byte[8], SomeFiles.box("gpmd"))))) {
            assertThat(fault(SomeFiles.mp4("vide", place))).isEqualTo(MediaRefusalReason.PLACE);
        }
    }

    @Test
    void boxesThatContradictEachOtherAreDamage() {
        byte[] whole = SomeFiles.mp4();
        int hdlr = new String(whole, StandardCharsets.ISO_8859_1).indexOf("hdlr") - 4;
        byte[] broken = whole.clone();
        broken[hdlr + 1] = 1;
        assertThat(fault(broken)).isEqualTo(MediaRefusalReason.DAMAGED);
        byte[] endless = whole.clone();
        int data = new String(whole, StandardCharsets.ISO_8859_1).indexOf("mdat") - 4;
        Arrays.fill(endless, data, data + 4, (byte) 0);
        assertThat(fault(endless)).as("a box that ends wherever the file does").isEqualTo(MediaRefusalReason.DAMAGED);
    }

    @Test
    void aDocumentThatRunsAScriptIsNotTakenHoweverItIsPacked() {
        for (boolean packed : new boolean[] {true, false}) {
            byte[] script = SomeFiles.pdf(
                    packed,
                    document -> document.getDocumentCatalog().setOpenAction(new PDActionJavaScript("app.alert(1)")));
            boolean plain = new String(script, StandardCharsets.ISO_8859_1).contains("/JavaScript");
            assertThat(plain).as("PDFBox packs it when it may").isEqualTo(!packed);
            assertThat(fault(script)).isEqualTo(MediaRefusalReason.ACTIVE);
        }
        String escaped = new String(
                        SomeFiles.pdf(
                                false,
                                document -> document.getDocumentCatalog()
                                        .setOpenAction(new PDActionJavaScript("app.alert(1)"))),
                        StandardCharsets.ISO_8859_1)
                .replace("/JavaScript", "/Jav#61Scrip#74");
        // corrects the place of the table, which moved by a few bytes, so that only the names matter
        String table = String.valueOf(escaped.lastIndexOf("\nxref") + 1);
        assertThat(fault(SomeFiles.latin(escaped.replaceFirst("startxref\\s+[0-9]+", "startxref\n" + table))))
                .isEqualTo(MediaRefusalReason.ACTIVE);
    }

    @Test
    void aFileOfMoreBytesThanItsKindMayHaveIsTooLarge() {
        byte[] large = Arrays.copyOf(SomeFiles.pdf(), (int) MediaKind.PDF.bytesMax() + 1);
        assertThat(fault(large)).isEqualTo(MediaRefusalReason.TOO_LARGE);
    }

    private MediaRefusalReason fault(byte[] content) {
        FileFormatCheck found = look(content);
        assertThat(found).isInstanceOf(Faulty.class);
        return ((Faulty) found).fault();
    }

    private FileFormatCheck look(byte[] content) {
        try {
            return FileFormatCheck.of(Files.write(folder.resolve("file.jpg"), content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
