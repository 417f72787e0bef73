package com.jitrace.app.table;

import com.ibm.icu.text.CharsetDetector;
import com.ibm.icu.text.CharsetMatch;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The encoding in which a text file is read. ICU ranks the code pages for a file that is not Unicode. A few names are too little for its
 * statistics, so the table then carries a note that the encoding is unsure, unless only one code page gives known headers.
 */
public record TextEncoding(Charset charset, boolean isSure) {
    private static final Charset WESTERN = Charset.forName("windows-1252");
    private static final Charset CHINESE = Charset.forName("GB18030");

    /** The code pages that a person can choose. */
    public static final List<Charset> CODE_PAGES = Stream.concat(
                    Stream.of(WESTERN, CHINESE),
                    Stream.of("Big5", "Shift_JIS", "EUC-KR", "windows-1251", "windows-1250", "x-MacRoman", "IBM850")
                            .map(Charset::forName))
            .toList();

    /** The code pages that ICU tells apart, by its names for them. */
    private static final Map<String, String> DETECTED = Map.of(
            "ISO-8859-1", "windows-1252",
            "windows-1252", "windows-1252",
            "GB18030", "GB18030",
            "Big5", "Big5",
            "Shift_JIS", "Shift_JIS",
            "EUC-KR", "EUC-KR",
            "windows-1251", "windows-1251");

    /** Of 100, and trusted only for GB 18030: ICU scores the western code page by ASCII words too, and short GBK text highly as Big5. */
    private static final int SURE_CONFIDENCE_MIN = 50;

    private static final String SURE_NOTE = "table.code-page";
    private static final String UNSURE_NOTE = "table.code-page-unsure";
    private static final Pattern SAMPLE = Pattern.compile("\\w{0,8}\\P{ASCII}[\\p{L}\\P{ASCII}]{0,20}");
    private static final Pattern LOST_LETTER = Pattern.compile("\uFFFD");
    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");

    /**
     * Refuses a file that is not whole text in its encoding.
     *
     * @param named the code page that a person or program chose, or ""; it does not apply to a file in Unicode
     * @param headerLikeness how well the file's header fits when it is read in an encoding
     * @param notes gets the note that names a code page, with a sample
     */
    static TextEncoding of(
            byte[] bytes, String named, ToIntFunction<Charset> headerLikeness, Consumer<LocalisableMessage> notes)
            throws UnreadableTableException {
        Optional<Charset> chosen = named.isEmpty() ? Optional.empty() : Optional.of(charsetCalled(named));
        Charset unicode = unicodeOf(bytes);
        Optional<CharBuffer> text = decode(bytes, unicode);
        if (text.isPresent() || claimsUnicode(bytes)) {
            requireWhole(text);
            return new TextEncoding(unicode, true);
        }
        TextEncoding codePage =
                chosen.isPresent() ? new TextEncoding(chosen.get(), true) : detect(bytes, headerLikeness);
        codePage.note(requireWhole(decode(bytes, codePage.charset))).ifPresent(notes);
        return codePage;
    }

    /** The code page in which a spreadsheet program on a computer of this language saves CSV. */
    public static Charset usualFor(Language language) {
        return language.equals(Language.CHINESE) ? CHINESE : WESTERN;
    }

    private static Charset charsetCalled(String name) throws UnreadableTableException {
        try {
            return Charset.forName(name.strip());
        } catch (IllegalArgumentException unknown) {
            throw new UnreadableTableException("table.charset-unknown", name);
        }
    }

    private static TextEncoding detect(byte[] bytes, ToIntFunction<Charset> headerLikeness)
            throws UnreadableTableException {
        Map<Charset, Integer> confidences = Stream.of(
                        new CharsetDetector().setText(bytes).detectAll())
                .filter(match -> DETECTED.containsKey(match.getName()))
                .collect(Collectors.toMap(
                        match -> Charset.forName(DETECTED.get(match.getName())),
                        CharsetMatch::getConfidence,
                        Math::max));
        Map<Charset, Integer> headers = CODE_PAGES.stream()
                .filter(page -> page.equals(WESTERN) || page.equals(CHINESE) || confidences.containsKey(page))
                .filter(page -> fits(bytes, page))
                .collect(Collectors.toMap(page -> page, headerLikeness::applyAsInt));
        int bestHeader = headers.values().stream()
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new UnreadableTableException("table.encoding"));
        List<Charset> ranked = CODE_PAGES.stream()
                .filter(page -> headers.getOrDefault(page, -1) == bestHeader)
                .sorted(Comparator.comparingInt(page -> -confidences.getOrDefault(page, 0)))
                .toList();
        Charset best = ranked.getFirst();
        return new TextEncoding(
                best,
                ranked.size() == 1
                        || (best.equals(CHINESE) && confidences.getOrDefault(best, 0) >= SURE_CONFIDENCE_MIN));
    }

    private static CharBuffer requireWhole(Optional<CharBuffer> decoded) throws UnreadableTableException {
        CharBuffer text = decoded.filter(all -> all.chars().noneMatch(c -> c == 0))
                .orElseThrow(() -> new UnreadableTableException("table.encoding"));
        Optional<MatchResult> lost = LOST_LETTER.matcher(text).results().findFirst();
        if (lost.isPresent()) {
            throw new UnreadableTableException(
                    "table.lost-letters",
                    LINE_END.matcher(text)
                                    .region(0, lost.get().start())
                                    .results()
                                    .count()
                            + 1);
        }
        return text;
    }

    private Optional<LocalisableMessage> note(CharBuffer text) {
        return SAMPLE.matcher(text)
                .results()
                .findFirst()
                .map(sample -> LocalisableMessage.of(isSure ? SURE_NOTE : UNSURE_NOTE, sample.group(), charset.name()));
    }

    /** The name of the code page in which the table was read; empty for Unicode and workbooks. */
    public static Optional<String> codePageOf(ImportTable table) {
        return table.notes().stream()
                .filter(note -> List.of(SURE_NOTE, UNSURE_NOTE).contains(note.key()))
                .flatMap(note -> note.arguments().stream().skip(1))
                .findFirst();
    }

    public static boolean isUnsure(ImportTable table) {
        return table.notes().stream().anyMatch(note -> note.key().equals(UNSURE_NOTE));
    }

    /** For a table whose code page was named on a guess. */
    public static ImportTable markedUnsure(ImportTable table) {
        List<LocalisableMessage> notes = table.notes().stream()
                .map(note ->
                        note.key().equals(SURE_NOTE) ? new LocalisableMessage(UNSURE_NOTE, note.arguments()) : note)
                .toList();
        return new ImportTable(table.header(), table.rows(), table.lines(), notes);
    }

    /** For a table that nobody looks at before it is recorded. */
    public static void refuseIfUnsure(ImportTable table) throws UnreadableTableException {
        for (LocalisableMessage note : table.notes()) {
            if (note.key().equals(UNSURE_NOTE)) {
                throw new UnreadableTableException(
                        "table.encoding-unclear", note.arguments().toArray());
            }
        }
    }

    /** Whether the first bytes are a byte order mark, or show UTF-16. */
    private static boolean claimsUnicode(byte[] bytes) {
        return head(bytes).startsWith("\u00EF\u00BB\u00BF") || !unicodeOf(bytes).equals(StandardCharsets.UTF_8);
    }

    /** Returns UTF-16 if the first bytes show it, and otherwise UTF-8. */
    public static Charset unicodeOf(byte[] bytes) {
        String head = head(bytes);
        return head.matches("(?s)(\\xFF\\xFE|.\\x00.\\x00).*")
                ? StandardCharsets.UTF_16LE
                : head.matches("(?s)(\\xFE\\xFF|\\x00.\\x00).*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    /** The first bytes of a file, one character for each. */
    static String head(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, 8), StandardCharsets.ISO_8859_1);
    }

    public static boolean fits(byte[] bytes, Charset charset) {
        return decode(bytes, charset).isPresent();
    }

    private static Optional<CharBuffer> decode(byte[] bytes, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)));
        } catch (CharacterCodingException malformed) {
            return Optional.empty();
        }
    }
}
