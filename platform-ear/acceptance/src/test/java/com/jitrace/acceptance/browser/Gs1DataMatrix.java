package com.jitrace.acceptance.browser;

import com.google.zxing.common.BitMatrix;
import com.google.zxing.datamatrix.encoder.DefaultPlacement;
import com.google.zxing.datamatrix.encoder.ErrorCorrection;
import com.google.zxing.datamatrix.encoder.SymbolInfo;
import com.google.zxing.datamatrix.encoder.SymbolShapeHint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws GS1 Data Matrix symbols in the ASCII encodation of ISO/IEC 16022, because ZXing's own GS1 encoder garbles texts that just fill a symbol. */
final class Gs1DataMatrix {
    private static final char FNC1 = 232;
    private static final char PAD = 129;
    private static final int DIGIT_PAIRS = 130;

    private Gs1DataMatrix() {}

    /** @param elements element strings, with the character GS between them */
    static BitMatrix of(String elements, int pixelsMax) {
        StringBuilder words = codewords(elements);
        SymbolInfo size = SymbolInfo.lookup(words.length(), SymbolShapeHint.FORCE_SQUARE);
        while (words.length() < size.getDataCapacity()) {
            words.append(PAD);
        }
        DefaultPlacement data = new DefaultPlacement(
                ErrorCorrection.encodeECC200(words.toString(), size),
                size.getSymbolDataWidth(),
                size.getSymbolDataHeight());
        data.place();
        int modules = size.getSymbolWidth();
        int scale = pixelsMax / modules;
        BitMatrix dots = new BitMatrix(modules * scale);
        for (int y = 0; y < modules; y++) {
            for (int x = 0; x < modules; x++) {
                if (isDark(data, size.matrixWidth, x, y)) {
                    dots.setRegion(x * scale, y * scale, scale, scale);
                }
            }
        }
        return dots;
    }

    private static StringBuilder codewords(String elements) {
        StringBuilder words = new StringBuilder().append(FNC1);
        Matcher next = Pattern.compile("(?s)[0-9]{2}|.").matcher(elements);
        while (next.find()) {
            String part = next.group();
            if (part.length() == 2) {
                words.append((char) (DIGIT_PAIRS + Integer.parseInt(part)));
            } else {
                words.append(part.equals("\035") ? FNC1 : (char) (part.charAt(0) + 1));
            }
        }
        return words;
    }

    /** Each square region of data has a solid edge on its left and below it, and a dotted one above it and on its right. */
    private static boolean isDark(DefaultPlacement data, int region, int x, int y) {
        int side = region + 2;
        int column = x % side;
        int row = y % side;
        if (column == 0 || row == side - 1) {
            return true;
        } else if (row == 0) {
            return column % 2 == 0;
        } else if (column == side - 1) {
            return row % 2 == 1;
        }
        return data.getBit(x / side * region + column - 1, y / side * region + row - 1);
    }
}
