package com.jitrace.acceptance.browser;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.oned.Code128Writer;
import com.google.zxing.qrcode.QRCodeWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A film for Chromium's fake camera (YUV4MPEG2): it shows the codes one after the other, with a blank before each, and repeats. */
final class FakeCamera {
    private static final int WIDTH_MIN = 320;
    private static final int HEIGHT = 240;
    private static final int A_SECOND = 10;
    private static final int SHOWN_FRAMES = 3 * A_SECOND;
    private static final int NOTHING_FRAMES = A_SECOND;
    private static final byte WHITE = (byte) 235;
    private static final byte BLACK = 16;
    private static final byte NO_COLOUR = (byte) 128;
    private static final char FNC1 = 'ñ';

    private FakeCamera() {}

    /** A printed code. */
    record Symbol(BitMatrix dots) {
        static Symbol qr(String text) {
            return qr(
                    text,
                    StandardCharsets.US_ASCII.newEncoder().canEncode(text)
                            ? Map.of()
                            : Map.of(EncodeHintType.CHARACTER_SET, "UTF-8"));
        }

        /** The symbol for which a scanner sends this text. */
        static Symbol scannedAs(String sent) {
            if (!sent.startsWith("]")) {
                return qr(sent);
            }
            String data = sent.substring(3).replaceFirst("^\035", "");
            return switch (sent.substring(0, 3)) {
                case "]d2" -> gs1DataMatrix(data);
                case "]Q3" -> qr(data, Map.of(EncodeHintType.GS1_FORMAT, true));
                case "]Q1" -> qr(data);
                case "]C0" -> bars(data);
                case "]C1" -> bars(FNC1 + data.replace('\035', FNC1));
                default -> throw new IllegalArgumentException("no symbol for " + sent);
            };
        }

        private static Symbol bars(String text) {
            return new Symbol(new Code128Writer()
                    .encode(text, BarcodeFormat.CODE_128, 0, HEIGHT / 2, Map.of(EncodeHintType.MARGIN, 40)));
        }

        private static Symbol qr(String text, Map<EncodeHintType, Object> hints) {
            try {
                return new Symbol(new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, HEIGHT, HEIGHT, hints));
            } catch (WriterException e) {
                throw new IllegalArgumentException(text, e);
            }
        }

        /** A code as on a carton: GS1 element strings in a Data Matrix symbol. */
        static Symbol gs1DataMatrix(String elements) {
            return new Symbol(Gs1DataMatrix.of(elements, HEIGHT / 2));
        }
    }

    /** Command line switches for a browser whose camera sees these codes. */
    static String[] seeing(Path film, List<Symbol> codes) throws IOException {
        return seeing(film, codes, NOTHING_FRAMES, SHOWN_FRAMES);
    }

    /** The same with each code for half a second. A busy browser misses some, and sees them when the film repeats. */
    static String[] glancingAt(Path film, List<Symbol> codes) throws IOException {
        return seeing(film, codes, 0, A_SECOND / 2);
    }

    private static String[] seeing(Path film, List<Symbol> codes, int blankFrames, int shownFrames) throws IOException {
        int widest = codes.stream().mapToInt(code -> code.dots().getWidth()).reduce(WIDTH_MIN, Math::max);
        int width = widest + widest % 2;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(film))) {
            out.write(("YUV4MPEG2 W" + width + " H" + HEIGHT + " F" + A_SECOND + ":1 Ip A1:1 C420jpeg\n")
                    .getBytes(StandardCharsets.US_ASCII));
            for (Symbol code : codes) {
                frames(out, nothing(width), blankFrames);
                frames(out, picture(code.dots(), width), shownFrames);
            }
        }
        return new String[] {
            "--use-fake-ui-for-media-stream",
            "--use-fake-device-for-media-stream",
            "--use-file-for-fake-video-capture=" + film
        };
    }

    private static void frames(OutputStream out, byte[] grey, int count) throws IOException {
        byte[] colours = new byte[grey.length / 2];
        Arrays.fill(colours, NO_COLOUR);
        for (int i = 0; i < count; i++) {
            out.write("FRAME\n".getBytes(StandardCharsets.US_ASCII));
            out.write(grey);
            out.write(colours);
        }
    }

    private static byte[] nothing(int width) {
        byte[] grey = new byte[width * HEIGHT];
        Arrays.fill(grey, WHITE);
        return grey;
    }

    private static byte[] picture(BitMatrix dots, int width) {
        byte[] grey = nothing(width);
        int left = (width - dots.getWidth()) / 2;
        int top = (HEIGHT - dots.getHeight()) / 2;
        for (int y = 0; y < dots.getHeight(); y++) {
            for (int x = 0; x < dots.getWidth(); x++) {
                if (dots.get(x, y)) {
                    grey[(y + top) * width + x + left] = BLACK;
                }
            }
        }
        return grey;
    }
}
