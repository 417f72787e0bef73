package com.jitrace.spi.packfile;

import com.jitrace.spi.Act;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts that the rules of one pack file can name. */
public final class Facts {
    /** Among the values of a step: whether all were within their limits. */
    public static final String PASSED = "passed";
    /** Among the values of a step: the version of the file by which it was judged. */
    public static final String VERSION = "version";

    private static final List<Map.Entry<String, FactType>> OF_ITEM = List.of(
            Map.entry("name", FactType.TEXT),
            Map.entry("gtin", FactType.GTIN),
            Map.entry("lot", FactType.TEXT),
            Map.entry("made", FactType.DAY),
            Map.entry("expires", FactType.DAY),
            Map.entry("best-before", FactType.DAY),
            Map.entry("days-left", FactType.NUMBER),
            Map.entry("today", FactType.DAY),
            Map.entry("status", FactType.CHOICE),
            Map.entry("recalled", FactType.YES_NO),
            Map.entry("owned", FactType.YES_NO),
            Map.entry("stolen", FactType.YES_NO));
    private static final List<Map.Entry<String, FactType>> OF_STEP = List.of(
            Map.entry("back", FactType.YES_NO),
            Map.entry("market", FactType.COUNTRY),
            Map.entry("country", FactType.COUNTRY),
            Map.entry("region", FactType.REGION),
            Map.entry("by-brand", FactType.YES_NO),
            Map.entry("to-brand", FactType.YES_NO));
    private static final List<Map.Entry<String, FactType>> OF_LAST = List.of(
            Map.entry("days", FactType.NUMBER),
            Map.entry("country", FactType.COUNTRY),
            Map.entry("region", FactType.REGION),
            Map.entry("by-brand", FactType.YES_NO),
            Map.entry("same-party", FactType.YES_NO));

    private final Map<String, Fact> byName = new LinkedHashMap<>();

    Facts(PackFile file) {
        file.fields().forEach(field -> add(Fact.Scope.valueOf(field.target().name()), "", field));
        file.files().forEach(kind -> add(Fact.Scope.FILE, "", kind.id(), FactType.PRESENCE));
        file.steps().stream().filter(step -> !step.isOfPlatform()).forEach(step -> addLast(step.id(), file));
        OF_ITEM.forEach(known -> add(Fact.Scope.ITEM, "", known.getKey(), known.getValue()));
        OF_STEP.forEach(known -> add(Fact.Scope.STEP, "", known.getKey(), known.getValue()));
        if (file.steps().stream().anyMatch(StepDefinition::hasLimits)) {
            add(Fact.Scope.STEP, "", PASSED, FactType.YES_NO);
        }
        file.steps().forEach(step -> step.fields().forEach(field -> add(Fact.Scope.STEP, "", field)));
        Stream.of(Act.values()).forEach(act -> addLast(act.id(), file));
    }

    private void addLast(String name, PackFile file) {
        add(Fact.Scope.LAST, name, "", FactType.PRESENCE);
        file.step(name).ifPresent(step -> {
            if (step.hasLimits()) {
                add(Fact.Scope.LAST, name, PASSED, FactType.YES_NO);
            }
            step.fields().forEach(field -> add(Fact.Scope.LAST, name, field));
        });
        OF_LAST.forEach(known -> add(Fact.Scope.LAST, name, known.getKey(), known.getValue()));
    }

    private void add(Fact.Scope scope, String step, FieldDefinition field) {
        add(new Fact(scope, step, field.id(), field.factType(), Optional.of(field)));
    }

    private void add(Fact.Scope scope, String step, String key, FactType type) {
        add(new Fact(scope, step, key, type, Optional.empty()));
    }

    private void add(Fact fact) {
        byName.putIfAbsent(fact.name(), fact);
    }

    /** Whether a step's field cannot have this id. */
    public static boolean isReserved(String id) {
        return id.equals(PASSED)
                || id.equals(VERSION)
                || Stream.concat(OF_STEP.stream(), OF_LAST.stream())
                        .anyMatch(known -> known.getKey().equals(id));
    }

    public Optional<Fact> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** In the order of a form: the file's own come first. */
    public List<Fact> all() {
        return List.copyOf(byName.values());
    }
}
