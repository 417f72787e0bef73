package com.jitrace.spi;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The digital product passport of an industry. The platform stores, commits and shows it, and keeps the labels with the values.
 *
 * @param specification the address of the vocabulary that the paths follow
 * @param category the id of the public field whose value decides which fields are required
 * @param forms the ids of further JSON forms, which {@link IndustryPack#passportDocument} writes
 * @param example an invented model's values, for the demo
 * @param proportions checked when one of their fields changes
 */
public record PassportType(
        String titleKey,
        String specification,
        String category,
        List<Chapter> chapters,
        List<NotAbove> rules,
        List<String> forms,
        Values example,
        List<Proportion> proportions) {
    public static final int FIELDS_MAX = 200;

    public record Chapter(String titleKey, List<PassportField> fields) {
        public Chapter {
            fields = List.copyOf(fields);
        }
    }

    /** Refuses a passport in which the first of two numbers, named by their ids, is greater than the second. */
    public record NotAbove(String lower, String upper) {}

    /** Expects a number between {@code least} and {@code most} times the product of other numbers, all named by their ids. It finds wrong units. */
    public record Proportion(String field, List<String> factors, BigDecimal least, BigDecimal most) {
        public Proportion {
            factors = List.copyOf(factors);
        }

        /** The field and its factors. */
        public List<String> fields() {
            return Stream.concat(Stream.of(field), factors.stream()).toList();
        }
    }

    public PassportType(
            String titleKey,
            String specification,
            String category,
            List<Chapter> chapters,
            List<NotAbove> rules,
            List<String> forms,
            Values example) {
        this(titleKey, specification, category, chapters, rules, forms, example, List.of());
    }

    public PassportType {
        proportions = List.copyOf(proportions);
        chapters = List.copyOf(chapters);
        rules = List.copyOf(rules);
        forms = List.copyOf(forms);
        if (!forms.stream().allMatch(form -> form.matches("(?!full$|compressed$)[a-z][a-z0-9.-]{0,60}"))) {
            throw new IllegalArgumentException(
                    "a form's id has small letters, digits, dots and hyphens, and is none of EN 18223: " + forms);
        }
        List<PassportField> fields = fieldsOf(chapters);
        if (fields.size() > FIELDS_MAX
                || fields.stream().noneMatch(field -> field.id().equals(category))) {
            throw new IllegalArgumentException(
                    "a passport has at most " + FIELDS_MAX + " fields, and one of them is " + category);
        }
        for (PassportField field : fields) {
            if (fields.stream()
                            .filter(other -> other.id().equals(field.id())
                                    || place(other).startsWith(place(field)))
                            .count()
                    > 1) {
                throw new IllegalArgumentException("another field has the id or lies in the path of " + field.id());
            }
        }
        List<String> numbers = fields.stream()
                .filter(field -> field.attribute().type() instanceof ValueType.Decimal
                        || field.attribute().type() instanceof ValueType.WholeNumber)
                .map(PassportField::id)
                .toList();
        if (!proportions.stream().allMatch(rule -> numbers.containsAll(rule.fields()))) {
            throw new IllegalArgumentException("a proportion has fields that are no numbers: " + proportions);
        }
        for (NotAbove rule : rules) {
            if (!numbers.contains(rule.lower()) || !numbers.contains(rule.upper())) {
                throw new IllegalArgumentException("a rule compares fields that are no numbers: " + rule);
            }
        }
    }

    private static String place(PassportField field) {
        return field.path().replaceFirst("\\[].*", "") + ".";
    }

    private static List<PassportField> fieldsOf(List<Chapter> chapters) {
        return chapters.stream().flatMap(chapter -> chapter.fields().stream()).toList();
    }

    public List<PassportField> fields() {
        return fieldsOf(chapters);
    }

    /** The fields that this category requires and these values lack; without a category, the field for it. */
    public List<PassportField> missing(String ofCategory, Map<String, String> values) {
        return fields().stream()
                .filter(field -> !values.containsKey(field.id())
                        && (field.id().equals(category) || field.requiredFor().contains(ofCategory)))
                .toList();
    }
}
