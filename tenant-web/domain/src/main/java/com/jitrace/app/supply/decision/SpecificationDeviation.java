package com.jitrace.app.supply.decision;

import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value of a part that deviates from its specification.
 *
 * @param byMaker whether it is in the maker's record; otherwise a gate measured it
 */
public record SpecificationDeviation(boolean byMaker, SpecificationComparison.Deviation deviation) {
    public GateRefusalReason reason() {
        return deviation.kind() == SpecificationComparison.Kind.OUT_OF_TOLERANCE
                ? GateRefusalReason.OUT_OF_TOLERANCE
                : GateRefusalReason.SPECIFICATION_DIFFERS;
    }

    /** As a sentence. */
    public String in(Texts texts) {
        return texts.say(
                "receiving.finding." + (byMaker ? "maker" : "gate")
                        + (deviation.found().isEmpty() ? "-missing" : ""),
                deviation.name(),
                SpecificationCharacteristic.asDrawn(deviation.found()),
                SpecificationCharacteristic.asDrawn(deviation.expected()));
    }

    public static String written(List<SpecificationDeviation> findings) {
        return findings.isEmpty()
                ? ""
                : array(findings.stream()
                        .map(one -> CanonicalJson.EMPTY
                                .with("expected", one.deviation.expected())
                                .with("found", one.deviation.found())
                                .with("kind", one.deviation.kind().name())
                                .with("maker", one.byMaker ? 1 : 0)
                                .with("name", one.deviation.name())));
    }

    /** Reads the column {@code findings} of {@code receiving_part}. */
    public static List<SpecificationDeviation> read(String written) {
        return written.isEmpty()
                ? List.of()
                : objects(written)
                        .map(one -> new SpecificationDeviation(
                                one.whole("maker") == 1,
                                new SpecificationComparison.Deviation(
                                        one.text("name"),
                                        SpecificationComparison.Kind.valueOf(one.text("kind")),
                                        one.text("expected"),
                                        one.text("found"))))
                        .toList();
    }

    public static String array(Stream<CanonicalJson> objects) {
        return objects.map(CanonicalJson::toString).collect(Collectors.joining(",", "[", "]"));
    }

    /** The objects of a canonical JSON array. */
    public static Stream<CanonicalJson> objects(String array) {
        CanonicalJson around = CanonicalJson.parse(("{\"all\":" + array + "}").getBytes(StandardCharsets.UTF_8));
        return ((Json.Array) around.get("all").orElseThrow()).values().stream().map(CanonicalJson.class::cast);
    }
}
