package com.jitrace.app.table;

import com.jitrace.app.text.LocalisableMessage;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decodes Unicode, and the two code pages in which spreadsheet programs save CSV in western Europe and in China. A file does not name its code
 * page, and a few names are too little for statistics. So a code page is taken only if the text is well-formed in it, and a note shows a sample.
 */
public final class TextEncoding {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final Charset CHINESE = Charset.forName("GB18030");

    /** What other code pages, or UTF-8 with a damaged byte, look like when they are read as the western one. */
    private static final Pattern NOT_WESTERN = Pattern.compile(
            "[\\P{ASCII}&&\\p{L}]{4}|[ÂÃ][\\xA0-\\xBF]|â€|[ŠšŽžŸƒˆ˜¤¦¨¬¯¸]"
                    + "|\\p{Ll}[À-ÖØ-Þ‚]|\\p{L}[\\P{ASCII}&&[^\\p{L}’‘´–—·…®™\\xA0\\xAD]]\\p{L}|[£¥]\\p{L}|(?<![A-Za-z\\P{ASCII}])[À-ÿ]{2,3}(?![A-Za-z\\P{ASCII}])");

    private static final Pattern HAN_WORD = Pattern.compile("\\p{IsHan}{2}|(?<![A-Za-z])\\p{IsHan}(?![A-Za-z])");
    private static final Pattern SAMPLE = Pattern.compile("\\w{0,20}\\P{ASCII}\\p{L}{0,20}");
    private static final Pattern LOST_LETTER = Pattern.compile("\uFFFD");
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");

    private TextEncoding() {}

    /** The encoding in which the whole file is well-formed text. */
    static Charset charsetOf(byte[] bytes, Consumer<LocalisableMessage> notes) throws UnreadableTableException {
        String head = head(bytes);
        if (Stream.of(
                        "\u00D0\u00CF\u0011",
                        "%PDF",
                        "<?xml",
                        "<html",
                        "<!DOC",
                        "<table",
                        "<meta",
                        "\u0089PNG",
                        "\u00FF\u00D8",
                        "\u001F\u008B")
                .anyMatch(head::startsWith)) {
            throw new UnreadableTableException("table.other-format");
        }

        // one buffer for all attempts; none of these encodings has more characters than bytes
        CharBuffer text = CharBuffer.allocate(bytes.length);
        Charset charset = unicodeOf(bytes);
        if (!decodes(bytes, charset, text)) {
            charset = codePageOf(bytes, text);
            SAMPLE.matcher(text)
                    .results()
                    .findFirst()
                    .ifPresent(sample -> notes.accept(LocalisableMessage.of("table.code-page", sample.group())));
        }
        if (text.chars().anyMatch(c -> c == 0)) {
            throw new UnreadableTableException("table.encoding");
        }
        Matcher lost = LOST_LETTER.matcher(text);
        if (lost.find()) {
            throw new UnreadableTableException(
                    "table.lost-letters",
                    LINE_END.matcher(text).region(0, lost.start()).results().count() + 1);
        }
        return charset;
    }

    /** Leaves the text in the buffer. */
    private static Charset codePageOf(byte[] bytes, CharBuffer text) throws UnreadableTableException {
        if (!head(bytes).startsWith("\u00EF\u00BB\u00BF")) {
            if (decodes(bytes, CHINESE, text) && HAN_WORD.matcher(text).find() && hasCommonHan(bytes)) {
                return CHINESE;
            }
            if (decodes(bytes, WESTERN, text) && !NOT_WESTERN.matcher(text).find()) {
                return WESTERN;
            }
        }
        throw new UnreadableTableException("table.encoding");
    }

    /** UTF-16 if the first bytes show it, else UTF-8. */
    public static Charset unicodeOf(byte[] bytes) {
        String head = head(bytes);
        return head.matches("(?s)(\\xFF\\xFE|.\\x00.\\x00).*")
                ? StandardCharsets.UTF_16LE
                : head.matches("(?s)(\\xFE\\xFF|\\x00.\\x00).*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    private static String head(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, 8), StandardCharsets.ISO_8859_1);
    }

    /** Whether most characters are punctuation or among the 3,755 common ones of GB 2312, and not only in the rows that Korean uses. */
    private static boolean hasCommonHan(byte[] bytes) {
        int all = 0;
        int common = 0;
        boolean beyondKorean = false;
        for (int at = 0; at + 1 < bytes.length; at += bytes[at] < 0 ? 2 : 1) {
            int lead = bytes[at] & 0xFF;
            all += lead >> 7;
            beyondKorean |= lead > 0xC8;
            if (((lead >= 0xB0 && lead <= 0xD7) || (lead >= 0xA1 && lead <= 0xA3)) && (bytes[at + 1] & 0xFF) > 0xA0) {
                common++;
            }
        }
        return common * 3 >= all * 2 && (beyondKorean || all < 8);
    }

    private static boolean decodes(byte[] bytes, Charset charset, CharBuffer into) {
        boolean whole = charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes), into.clear(), true)
                .isUnderflow();
        into.flip();
        return whole;
    }
}
