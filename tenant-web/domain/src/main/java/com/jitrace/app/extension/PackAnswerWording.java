package com.jitrace.app.extension;

import com.jitrace.app.text.Texts;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.Phrase;
import com.jitrace.spi.Section;
import com.jitrace.spi.Unit;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Puts one answer of a pack into words, and ends it when it grows too large. It runs with the pack's code, because a wrong text is the pack's fault. */
final class PackAnswerWording {
    private static final int SECTIONS_MAX = 10;
    private static final int ROWS_MAX = 500;
    private static final int CHARACTERS_MAX = 100_000;

    private final PackTexts texts;
    private final UnaryOperator<Phrase> translation;
    private int rows;
    private long characters;

    PackAnswerWording(PackTexts texts) {
        this.texts = texts;
        this.translation = UnaryOperator.identity();
    }

    /** @param languages a consumer's, best first */
    PackAnswerWording(PackItemView item, List<Locale> languages) {
        Texts reader = Texts.forTags(languages.stream().map(Locale::toLanguageTag));
        this.texts = item.pack().texts(languages);
        this.translation = phrase -> item.translated(phrase, reader);
    }

    static String atMost(int charactersMax, String text) {
        if (text.length() > charactersMax) {
            throw new PackAnswerTooLargeException(text.length() + " characters, at most " + charactersMax);
        }
        return text;
    }

    List<PackPageSection> sections(List<Section> sections) {
        return IndustryPackRunner.atMost(SECTIONS_MAX, sections).stream()
                .map(section -> new PackPageSection(
                        say(Phrase.key(section.titleKey())),
                        texts.language().toLanguageTag(),
                        IndustryPackRunner.atMost(ROWS_MAX, section.blocks()).stream()
                                .filter(this::hasRows)
                                .map(this::block)
                                .toList()))
                .filter(section -> !section.blocks().isEmpty())
                .toList();
    }

    /** Days and numbers stay canonical, so that a spreadsheet can sort them. */
    List<List<String>> reportRows(List<List<Phrase>> all, int columns) {
        return IndustryPackRunner.atMost(ROWS_MAX, all).stream()
                .map(row -> {
                    if (row.size() != columns) {
                        throw new IllegalArgumentException(
                                "a row has " + row.size() + " cells for " + columns + " columns");
                    }
                    return row.stream().map(this::cell).toList();
                })
                .toList();
    }

    private String cell(Phrase phrase) {
        return switch (phrase) {
            case Phrase.Day day -> day.day().toString();
            case Phrase.Value value
            when AttributeValueNormaliser.choices(value.attribute()).isEmpty() -> say(Phrase.of(value.value()));
            default -> say(phrase);
        };
    }

    /** Also counts them. */
    private boolean hasRows(Section.Block block) {
        int count = switch (block) {
            case Section.Paragraph paragraph -> texts.say(paragraph.text()).isEmpty() ? 0 : 1;
            case Section.Rows list -> list.rows().size();
            case Section.Table table -> table.rows().size();
            case Section.Chart chart ->
                chart.points().isEmpty()
                        ? 0
                        : chart.points().size() + chart.limits().size();
            case Section.Link link -> 1;
        };
        rows += count;
        if (rows > ROWS_MAX) {
            throw new PackAnswerTooLargeException("more than " + ROWS_MAX + " rows");
        }
        return count > 0;
    }

    private PackPageSection.Block block(Section.Block block) {
        return switch (block) {
            case Section.Paragraph paragraph -> new PackPageSection.Paragraph(say(paragraph.text()));
            case Section.Rows list ->
                new PackPageSection.Rows(list.rows().stream()
                        .map(row -> new LabelledValue(say(row.label()), say(row.value())))
                        .toList());
            case Section.Table table ->
                new PackPageSection.Grid(
                        table.columnKeys().stream()
                                .map(key -> say(Phrase.key(key)))
                                .toList(),
                        table.rows().stream()
                                .map(row -> row.stream().map(this::say).toList())
                                .toList());
            case Section.Chart chart ->
                new PackPageSection.Curve(
                        texts.label(chart.measure()),
                        chart.measure().unit().map(Unit::symbol).orElse(""),
                        chart.points().stream()
                                .map(PackAnswerWording::drawable)
                                .sorted(Comparator.comparing(Section.Point::at))
                                .toList(),
                        chart.limits().stream().map(PackAnswerWording::drawable).toList());
            case Section.Link link -> new PackPageSection.Anchor(say(link.text()), counted(link.address()));
        };
    }

    /** Throws here what would otherwise be thrown while the page is drawn. */
    private static Section.Point drawable(Section.Point point) {
        return new Section.Point(Instant.ofEpochMilli(point.at().toEpochMilli()), drawable(point.value()));
    }

    private static BigDecimal drawable(BigDecimal value) {
        return BigDecimal.valueOf(value.doubleValue()).stripTrailingZeros();
    }

    private String say(Phrase phrase) {
        return counted(texts.say(translation.apply(phrase)));
    }

    private String counted(String text) {
        characters += text.length() + 1L;
        if (characters > CHARACTERS_MAX) {
            throw new PackAnswerTooLargeException("more than " + CHARACTERS_MAX + " characters");
        }
        return text;
    }
}
