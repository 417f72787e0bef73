package com.jitrace.app.goods.label;

import com.jitrace.app.label.LabelPageGrid;
import com.jitrace.app.label.LabelTypesetter;
import com.jitrace.app.label.PrinterResolution;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a brand's labels look, as it was typed; see {@link #faults}.
 *
 * @param width of a roll's label, in millimetres like the height
 * @param english the call to scan, in the design's language if it has one; or ""
 * @param language of the captions, the product's name and the packs' lines
 */
public record LabelDesign(
        String name,
        LabelPaper stock,
        int width,
        int height,
        int dpi,
        Symbology symbol,
        Set<LabelPart> parts,
        String english,
        String chinese,
        Optional<Language> language) {
    public static final int NAME_CHARACTERS_MAX = 60;
    public static final int WORDS_CHARACTERS_MAX = 200;
    public static final int SIDE_MM_MIN = 10;
    public static final int SIDE_MM_MAX = 210;

    /** For an order that names no design, and the start of a new one. */
    public static final LabelDesign STANDARD = new LabelDesign(
            "",
            LabelPaper.A4_24,
            60,
            40,
            300,
            Symbology.QR,
            Set.of(LabelPart.LOGO, LabelPart.NAMES),
            BilingualText.of("labels.call").english(),
            BilingualText.of("labels.call").chinese());

    /** What a label may have besides its symbol and readable text. */
    public enum LabelPart {
        LOGO,
        /** Of the brand and the product. */
        NAMES,
        HIDDEN_CODE,
        /** The border and heading of a certificate card. */
        CERTIFICATE
    }

    public LabelDesign {
        name = oneLine(name);
        english = oneLine(english);
        chinese = oneLine(chinese);
        parts = symbol == Symbology.QR_HIDDEN
                ? Stream.concat(parts.stream(), Stream.of(LabelPart.HIDDEN_CODE))
                        .collect(Collectors.toUnmodifiableSet())
                : Set.copyOf(parts);
    }

    /** A design in the console's languages. */
    public LabelDesign(
            String name,
            LabelPaper stock,
            int width,
            int height,
            int dpi,
            Symbology symbol,
            Set<LabelPart> parts,
            String english,
            String chinese) {
        this(name, stock, width, height, dpi, symbol, parts, english, chinese, Optional.empty());
    }

    /** The same in a language. While both calls are the standard ones, they give way to that language's. */
    public LabelDesign in(Optional<Language> chosen) {
        Optional<String> call = chosen.filter(
                        any -> english.equals(STANDARD.english) && chinese.equals(STANDARD.chinese))
                .map(one -> Texts.in(one).say("labels.call"));
        return new LabelDesign(
                name,
                stock,
                width,
                height,
                dpi,
                symbol,
                parts,
                call.orElse(english),
                call.isPresent() ? "" : chinese,
                chosen);
    }

    private static String oneLine(String typed) {
        return typed.replaceAll("[\\p{Cc}\\p{Cs}\\s]+", " ").strip();
    }

    public boolean has(LabelPart part) {
        return parts.contains(part);
    }

    /** Whether the whole label goes under a cap or seal. It then has no field for a coating, and nothing for tills. */
    boolean isHidden() {
        return symbol == Symbology.QR_HIDDEN;
    }

    public LabelPageGrid grid() {
        return stock.grid(width, height);
    }

    PrinterResolution resolution() {
        return PrinterResolution.of(dpi).orElseThrow();
    }

    /** What keeps it from being laid out. */
    List<FieldFault> faults(LabelTypesetter typesetter) {
        List<FieldFault> faults = new ArrayList<>();
        if (Math.min(width, height) < SIDE_MM_MIN || Math.max(width, height) > SIDE_MM_MAX) {
            faults.add(FieldFault.of("width", "labels.size-bad", SIDE_MM_MIN, SIDE_MM_MAX));
        }
        if (PrinterResolution.of(dpi).isEmpty()) {
            faults.add(FieldFault.of("dpi", "labels.dpi-bad"));
        }
        for (Map.Entry<String, String> words : List.of(Map.entry("english", english), Map.entry("chinese", chinese))) {
            if (words.getValue().length() > WORDS_CHARACTERS_MAX || !typesetter.canPrint(words.getValue())) {
                faults.add(FieldFault.of(words.getKey(), "labels.words-bad", WORDS_CHARACTERS_MAX));
            }
        }
        if (language.filter(one -> !typesetter.canPrint(one.ownName())).isPresent()) {
            faults.add(FieldFault.of("language", "labels.language-bad"));
        }
        return faults;
    }

    public String stored() {
        return CanonicalJson.EMPTY
                .with("name", name)
                .with("stock", stock.name())
                .with("width", width)
                .with("height", height)
                .with("dpi", dpi)
                .with("symbol", symbol.name())
                .with("parts", parts.stream().map(LabelPart::name).sorted().toList())
                .with("english", english)
                .with("chinese", chinese)
                .withText("language", language.map(Language::tag))
                .toString();
    }

    public static LabelDesign parse(String stored) {
        CanonicalJson json = CanonicalJson.parse(stored.getBytes(StandardCharsets.UTF_8));
        return new LabelDesign(
                json.text("name"),
                LabelPaper.valueOf(json.text("stock")),
                (int) json.whole("width"),
                (int) json.whole("height"),
                (int) json.whole("dpi"),
                Symbology.valueOf(json.text("symbol")),
                json.texts("parts").stream().map(LabelPart::valueOf).collect(Collectors.toSet()),
                json.text("english"),
                json.text("chinese"),
                json.optionalText("language").map(Language::new));
    }
}
