package com.jitrace.app.extension;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.text.Translated;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/**
 * A field that a brand has added without code. Its values are named {@code x.<id>}.
 *
 * @param unit of a number, or ""
 * @param choices of a list; each is stored as it is written
 * @param shown whether the consumer's page has it
 * @param retired it takes no new values; stored ones stay readable
 */
public record BrandField(
        String id,
        FieldTarget target,
        FieldType type,
        Translated label,
        String unit,
        List<String> choices,
        boolean shown,
        boolean retired) {
    /** The id of a real pack has at least two characters. */
    public static final String PACK = "x";

    private static final int TEXT_CHARACTERS_MAX = 500;
    /** "Mutually defined" in UN/ECE Recommendation 20. */
    private static final String ANY_UNIT = "ZZ";

    public enum FieldTarget {
        PRODUCT,
        LOT
    }

    public String name() {
        return PACK + "." + id;
    }

    ProductAttribute attribute() {
        ValueType values = switch (type) {
            case TEXT -> ValueType.Text.upTo(TEXT_CHARACTERS_MAX);
            case NUMBER -> ValueType.Decimal.between("-999999999999", "999999999999", 6);
            case DAY -> new ValueType.Day(LocalDate.of(1000, 1, 1), LocalDate.of(9999, 12, 31));
            case YES_NO -> new ValueType.YesNo();
            case CHOICE -> new ValueType.Choice(choices);
        };
        ProductAttribute attribute = ProductAttribute.optional(id, name(), values);
        return unit.isEmpty() ? attribute : attribute.in(new Unit(ANY_UNIT, unit));
    }

    /** The fields as if a pack had declared them. */
    static PackDescription asPack(List<BrandField> fields) {
        return PackDescription.ofFields(
                PACK,
                Language.CONSOLE.stream()
                        .map(language -> texts(fields, language))
                        .toList(),
                attributes(fields, FieldTarget.PRODUCT),
                attributes(fields, FieldTarget.LOT));
    }

    private static List<ProductAttribute> attributes(List<BrandField> fields, FieldTarget target) {
        return fields.stream()
                .filter(field -> field.target == target)
                .map(BrandField::attribute)
                .toList();
    }

    private static PackTexts texts(List<BrandField> fields, Language language) {
        Map<String, String> texts = new HashMap<>();
        for (BrandField field : fields) {
            texts.put(field.name(), field.label.in(language));
            field.choices.forEach(choice -> texts.put(field.name() + "." + choice, choice));
        }
        return PackTexts.of(Texts.in(language).say("packs.own"), texts, language.locale());
    }

    /** Oldest first. */
    static List<BrandField> all(Session session) {
        return Sql.of(
                        "SELECT id, target, type, label_en, label_zh, unit, choices, shown, retired FROM brand_field ORDER BY place")
                .list(
                        session,
                        row -> new BrandField(
                                row.getString(1),
                                FieldTarget.valueOf(row.getString(2)),
                                FieldType.valueOf(row.getString(3)),
                                new Translated(row.getString(4), row.getString(5)),
                                row.getString(6),
                                row.getString(7).lines().toList(),
                                row.getBoolean(8),
                                row.getBoolean(9)));
    }

    /** FieldTarget, type and unit of a known field stay, because they give its stored values their meaning. */
    void store(Session session) {
        Sql.insert(
                session,
                "INSERT INTO brand_field (id, target, type, label_en, label_zh, unit, choices, shown, retired)",
                List.of(List.of(
                        id,
                        target.name(),
                        type.name(),
                        label.english(),
                        label.chinese(),
                        unit,
                        String.join("\n", choices),
                        shown,
                        retired)),
                " ON DUPLICATE KEY UPDATE label_en = VALUES(label_en), label_zh = VALUES(label_zh), choices = VALUES(choices), shown = VALUES(shown), retired = VALUES(retired)");
    }
}
