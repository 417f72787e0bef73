package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.CbvVocabulary;
import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventHash;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A SimpleEventQuery of EPCIS 2.0. The index narrows the events down, and the tests decide about each. */
public final class EpcisEventQuery {
    static final int VALUES_MAX = 1_000;
    static final int PARAMETERS_MAX = 30;
    private static final List<String> EVENT_TYPES =
            List.of("ObjectEvent", "AggregationEvent", "AssociationEvent", "TransactionEvent", "TransformationEvent");
    private static final Pattern CONDITION = Pattern.compile("(EQ|GT|GE|LT|LE|MATCH|WD|EXISTS)_(.+)");

    /** Events that have one of these terms in the index. */
    record Narrowing(List<IndexTerm> terms) {
        /** Whether it asks for one term, whose events the index has in their order. */
        boolean single() {
            return terms.size() == 1 && !terms.getFirst().pattern().open();
        }
    }

    record IndexTerm(EpcPattern pattern, EpcisIndexedField field) {}

    final List<Narrowing> narrowings = new ArrayList<>();
    final Optional<Long> happenedFrom;
    final Optional<Long> happenedBefore;

    /** The keys of the wanted events, if it asks {@link #byEventId}. */
    final List<String> eventKeys = new ArrayList<>();

    final List<Predicate<EpcisEvent>> tests = new ArrayList<>();
    final Optional<Long> recordedFrom;
    final Optional<Long> recordedBefore;
    final Optional<Integer> countLimit;
    final Optional<Integer> countMax;
    final boolean byEventTime;
    final boolean descending;
    final boolean byEventId;
    private final Map<String, List<String>> unread;

    /**
     * Throws {@link EpcisException}.
     *
     * @param entriesOfItem finds the entries that name an item, for events that only count theirs
     */
    EpcisEventQuery(Map<String, List<String>> parameters, Function<String, List<String>> entriesOfItem) {
        if (parameters.size() > PARAMETERS_MAX
                || parameters.values().stream().mapToInt(List::size).sum() > VALUES_MAX) {
            throw new EpcisException(
                    EpcisException.Kind.QUERY_TOO_COMPLEX,
                    "A query has at most " + PARAMETERS_MAX + " parameters with " + VALUES_MAX + " values.");
        }
        unread = new TreeMap<>(parameters);
        unread.entrySet()
                .removeIf(one -> !one.getKey().startsWith("EXISTS_")
                        && one.getValue().stream().allMatch(String::isEmpty));
        happenedFrom = take("GE_eventTime", ".+").map(EpcisEventQuery::time);
        happenedBefore = take("LT_eventTime", ".+").map(EpcisEventQuery::time);
        recordedFrom = take("GE_recordTime", ".+").map(EpcisEventQuery::time);
        recordedBefore = take("LT_recordTime", ".+").map(EpcisEventQuery::time);
        countLimit = take("eventCountLimit", "\\d{1,9}").map(Integer::valueOf);
        countMax = take("maxEventCount", "\\d{1,9}").map(Integer::valueOf);
        if (countLimit.isPresent() && countMax.isPresent()) {
            throw wrong("Give eventCountLimit or maxEventCount, not both.");
        }
        Optional<String> order = take("orderBy", "eventTime|recordTime");
        byEventTime = order.map("eventTime"::equals)
                .orElse((happenedFrom.isPresent() || happenedBefore.isPresent()) && recordedFrom.isEmpty());
        descending = take("orderDirection", "ASC|DESC").map("DESC"::equals).orElse(order.isPresent());
        byEventId = unread.containsKey("EQ_eventID");
        unread.forEach((name, values) -> add(name.equals("eventType") ? "EQ_eventType" : name, values, entriesOfItem));
    }

    /** The parameters of a query in its JSON form. */
    public static Map<String, List<String>> parameters(JsonObject definition) {
        Map<String, List<String>> all = new TreeMap<>();
        definition.forEach((name, value) -> {
            if (!name.equals("@context")) {
                List<JsonValue> values = EpcisEvent.members(value);
                if (values.stream().anyMatch(JsonObject.class::isInstance)) {
                    throw wrong(name + " takes texts or numbers.");
                }
                all.put(name, values.stream().map(EpcisEvent::textOf).toList());
            }
        });
        return all;
    }

    static EpcisException wrong(String detail) {
        return new EpcisException(EpcisException.Kind.QUERY_PARAMETER, detail);
    }

    private Optional<String> take(String name, String form) {
        return Optional.ofNullable(unread.remove(name)).map(values -> {
            if (values.size() != 1 || !values.getFirst().matches(form)) {
                throw wrong(name + " takes one value of the form " + form + ".");
            }
            return values.getFirst();
        });
    }

    public static long time(String written) {
        return asTime(written)
                .orElseThrow(() -> wrong(written + " is no time like 2031-12-31T08:00:00Z."))
                .longValue();
    }
    /** A plus that was not escaped arrives as a blank. */
    private static Optional<BigDecimal> asTime(String written) {
        try {
            return Optional.of(BigDecimal.valueOf(EpcisEvent.millis(written.replace(' ', '+'))));
        } catch (DateTimeException | ArithmeticException noTime) {
            return Optional.empty();
        }
    }

    private void add(String name, List<String> values, Function<String, List<String>> entriesOfItem) {
        Matcher parts = CONDITION.matcher(name);
        if (!parts.matches()) {
            throw wrong(name + " is no parameter that this server knows. Master data cannot be queried.");
        }
        if (name.equals("EQ_eventID")) {
            values.forEach(id ->
                    eventKeys.addAll(List.of(ValidatedEpcisEvent.key(id, false), ValidatedEpcisEvent.key(id, true))));
            return;
        }
        if (name.equals("EQ_action") && !Set.of("ADD", "OBSERVE", "DELETE").containsAll(values)) {
            throw wrong("EQ_action takes ADD, OBSERVE and DELETE.");
        }
        if (name.equals("EQ_eventType")) {
            values.stream()
                    .filter(type -> !EVENT_TYPES.contains(CbvVocabulary.comparable(type)))
                    .findFirst()
                    .ifPresent(type -> {
                        throw wrong(type + " is no event type. Known are " + String.join(", ", EVENT_TYPES) + ".");
                    });
        }
        String operator = parts.group(1);
        EpcisQueryField field =
                operator.equals("MATCH") ? EpcisQueryField.ofMatch(parts.group(2)) : EpcisQueryField.of(parts.group(2));
        switch (operator) {
            case "MATCH", "WD" ->
                match(
                        field,
                        values.stream().map(EpcPattern::of).toList(),
                        Set.of("MATCH_epc", "MATCH_anyEPC").contains(name)
                                ? values.stream()
                                        .map(Epc::canonical)
                                        .map(entriesOfItem)
                                        .flatMap(List::stream)
                                        .toList()
                                : List.of());
            case "EXISTS" -> {
                if (!values.contains("false")) {
                    match(field, List.of(EpcPattern.any()), List.of());
                }
            }
            case "EQ" -> {
                if (values.size() == 1 && isMeasure(name, values.getFirst())) {
                    compare(field, operator, values);
                } else {
                    match(field, values.stream().map(EpcPattern::exactly).toList(), List.of());
                }
            }
            default -> compare(field, operator, values);
        }
    }

    /** A number with a leading zero is a label, like the lot 007. */
    private static boolean isMeasure(String name, String value) {
        return asTime(value).isPresent()
                || (!name.endsWith("lotNumber") && value.matches("-?(0|[1-9]\\d{0,30})(\\.\\d{1,30})?"));
    }

    private void match(EpcisQueryField field, List<EpcPattern> patterns, List<String> countedEntries) {
        tests.add(event -> field.values().apply(event).stream()
                        .map(CbvVocabulary::comparable)
                        .anyMatch(value -> patterns.stream().anyMatch(pattern -> pattern.matches(value)))
                || countedEntries.contains(event.word("jitrace:countedEntry")));
        field.index()
                .ifPresent(index -> narrowings.add(new Narrowing(Stream.concat(
                                patterns.stream().map(pattern -> new IndexTerm(pattern, index)),
                                countedEntries.stream()
                                        .map(leaf -> new IndexTerm(
                                                EpcPattern.exactly(leaf), EpcisIndexedField.COUNTED_ENTRY)))
                        .toList())));
    }

    private void compare(EpcisQueryField field, String operator, List<String> values) {
        String written = String.join("|", values);
        Function<String, Optional<BigDecimal>> reader =
                EpcisEventHash.number(written).isPresent() ? EpcisEventHash::number : EpcisEventQuery::asTime;
        BigDecimal bound = reader.apply(written)
                .orElseThrow(() -> wrong(operator + " takes one number or time, not " + written + "."));
        tests.add(event -> field.values().apply(event).stream()
                .map(reader)
                .flatMap(Optional::stream)
                .mapToInt(value -> value.compareTo(bound))
                .anyMatch(order -> switch (operator) {
                    case "GT" -> order > 0;
                    case "GE" -> order >= 0;
                    case "LT" -> order < 0;
                    case "LE" -> order <= 0;
                    default -> order == 0;
                }));
    }

    boolean matches(ValidatedEpcisEvent kept) {
        if (tests.isEmpty()) {
            return true;
        }
        EpcisEvent event = kept.event();
        return tests.stream().allMatch(test -> test.test(event));
    }
}
