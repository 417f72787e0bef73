package com.jitrace.app.goods.label;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.label.LabelDesign.LabelPart;
import com.jitrace.app.label.LabelLogo;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.imageio.ImageIO;

/** Designs, facts and codes for tests without a database. */
final class SampleLabels {
    static final String GTIN = "09506000134352";

    private SampleLabels() {}

    static LabelDesign sheet(LabelPaper stock, Symbology symbol, LabelPart... parts) {
        return new LabelDesign("Sheet", stock, 60, 40, 300, symbol, Set.of(parts), "Scan to check", "扫码验真");
    }

    static LabelDesign roll(int width, int height, int dpi, Symbology symbol, LabelPart... parts) {
        return new LabelDesign(
                "Roll", LabelPaper.ROLL, width, height, dpi, symbol, Set.of(parts), "Scan to check", "扫码验真");
    }

    static PrintedLot lot(String name) {
        return name.isEmpty()
                ? PrintedLot.NONE
                : new PrintedLot(name, Optional.of(LocalDate.of(2029, 3, 31)), Optional.empty());
    }

    static LabelCommonData facts(String lot) {
        return facts("青山陈酿 Reserve 500 ml", lot);
    }

    static LabelCommonData facts(String product, String lot) {
        return new LabelCommonData(
                "Green Hill Cellars",
                Optional.of(logo()),
                product,
                GTIN,
                lot(lot),
                List.of(),
                new BaseUrl("https://id.example.com"));
    }

    private static LabelLogo logo() {
        BufferedImage image = new BufferedImage(320, 120, BufferedImage.TYPE_INT_RGB);
        Graphics2D ink = image.createGraphics();
        ink.fillRect(0, 0, 320, 120);
        ink.setColor(new Color(0x1b6b45));
        ink.fillPolygon(new int[] {0, 100, 170, 220, 320}, new int[] {120, 0, 80, 40, 120}, 5);
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "jpeg", jpeg);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new LabelLogo(jpeg.toByteArray());
    }

    /** The position is the seed of its code. */
    static LabelItemData item(int position) {
        String body = new SplittableRandom(position)
                .ints(14, 0, 32)
                .mapToObj(at -> "0123456789ABCDEFGHJKMNPQRSTVWXYZ".substring(at, at + 1))
                .collect(Collectors.joining());
        return new LabelItemData(
                "7F3KQ", position + 1, Code.withCheck("7F3KQ" + body).value(), "M4TZ9PKC01DXW");
    }

    static LabelPrintCheck.Printable proof(LabelDesign design, LabelCommonData facts) {
        return switch (LabelPrintCheck.of(design, facts)) {
            case LabelPrintCheck.Printable proof -> proof;
            case LabelPrintCheck.Unprintable not -> throw new AssertionError(design + ": " + not);
        };
    }

    /** The archive's files in their order. */
    static Map<String, byte[]> unpacked(LabelArchive archive, int count) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        archive.write(count, SampleLabels::item, done -> {}, out);
        return unzip(out.toByteArray());
    }

    /** One file with all labels; of SVG, the first drawing. */
    static byte[] file(LabelPrintCheck.Printable proof, LabelFormat format, int count) throws IOException {
        byte[] first = unpacked(new LabelArchive(proof, format, count), count)
                .values()
                .iterator()
                .next();
        return format == LabelFormat.SVG ? unzip(first).values().iterator().next() : first;
    }

    private static Map<String, byte[]> unzip(byte[] bytes) throws IOException {
        Map<String, byte[]> files = new LinkedHashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), zip.readAllBytes());
            }
        }
        return files;
    }
}
