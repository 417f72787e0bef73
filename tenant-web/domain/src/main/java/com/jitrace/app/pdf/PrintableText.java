package com.jitrace.app.pdf;

import com.ibm.icu.text.ArabicShaping;
import com.ibm.icu.text.ArabicShapingException;
import com.ibm.icu.text.UnicodeSet;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes untrusted text printable: characters without a glyph and control characters, which could change the order of the text, become a box.
 * Characters that no screen shows are left out. */
final class PrintableText {
    /** Replaces a character that cannot be printed. */
    static final String BOX = "□";

    private static final Pattern ARABIC = Pattern.compile("\\p{InArabic}");
    private static final Pattern CLUSTER = Pattern.compile("\\X");

    /** Most characters in a grapheme cluster; no language needs more marks on a letter. */
    private static final int SIGNS_OF_A_CLUSTER_MAX = 4;

    /** Types of invisible characters, such as controls and changes of direction. */
    private static final Set<Integer> STEERING = Set.of(
            (int) Character.CONTROL,
            (int) Character.FORMAT,
            (int) Character.PRIVATE_USE,
            (int) Character.SURROGATE,
            (int) Character.UNASSIGNED);

    /** Soft hyphens, zero-width spaces and the like. The two overrides of direction are not among them, because they change what a screen shows. */
    private static final UnicodeSet INVISIBLE =
            new UnicodeSet("[[:Default_Ignorable_Code_Point:]-[\\x{202D}\\x{202E}]]").freeze();

    private PrintableText() {}

    /** Converts one paragraph without line breaks. */
    static String of(String paragraph, PdfFonts fonts) {
        StringBuilder drawn = new StringBuilder();
        Matcher clusters = CLUSTER.matcher(joined(Normalizer.normalize(paragraph, Normalizer.Form.NFC)));
        while (clusters.find()) {
            drawn.append(cluster(clusters.group(), fonts));
        }
        return drawn.toString().strip();
    }

    /** Gives Arabic letters the form for their place in the word, because a PDF draws each as it is. Vowel marks are optional, and left out. */
    private static String joined(String text) {
        if (!ARABIC.matcher(text).find()) {
            return text;
        }
        try {
            return new ArabicShaping(ArabicShaping.LETTERS_SHAPE).shape(text.replaceAll("[\\x{64B}-\\x{652}]", ""));
        } catch (ArabicShapingException e) {
            throw new IllegalStateException("joining letters needs no further room", e);
        }
    }

    private static String cluster(String cluster, PdfFonts fonts) {
        int[] signs =
                cluster.codePoints().filter(sign -> !INVISIBLE.contains(sign)).toArray();
        if (signs.length == 0) {
            return "";
        }
        if (Arrays.stream(signs).allMatch(sign -> sign == '\t' || sign == '\n' || Character.isSpaceChar(sign))) {
            return " ";
        }
        boolean steering = Arrays.stream(signs).anyMatch(sign -> STEERING.contains(Character.getType(sign)));
        return steering || signs.length > SIGNS_OF_A_CLUSTER_MAX || !fonts.draws(signs)
                ? BOX
                : new String(signs, 0, signs.length);
    }
}
