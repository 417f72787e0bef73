package com.jitrace.chain.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.rules.OutsideData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test data of RFC 8785's author. Files within the chain's JSON (objects, whole numbers, no null) must be accepted, all others refused. */
class CanonicalConformanceTest {
    private static final List<String> OUTSIDE = List.of("arrays.json", "values.json");

    @Test
    void otherPeoplesCanonicalFormsAreOurs() throws IOException {
        Path data = OutsideData.path("conformance/cyberphone+json-canonicalization/testdata");
        OutsideData.require(data);
        int equal = 0;
        int refused = 0;
        try (Stream<Path> files = Files.list(data.resolve("output"))) {
            for (Path file : files.sorted().toList()) {
                byte[] output = Files.readAllBytes(file);
                byte[] input = Files.readAllBytes(data.resolve("input").resolve(file.getFileName()));
                assertThatExceptionOfType(MalformedStatementException.class)
                        .as("input " + file)
                        .isThrownBy(() -> CanonicalJson.parse(input));
                refused++;
                if (OUTSIDE.contains(String.valueOf(file.getFileName()))) {
                    assertThatExceptionOfType(MalformedStatementException.class)
                            .as("output " + file)
                            .isThrownBy(() -> CanonicalJson.parse(output));
                    refused++;
                } else {
                    assertThat(backwards(CanonicalJson.parse(output)).canonical())
                            .as("" + file)
                            .isEqualTo(output);
                    equal++;
                }
            }
        }
        System.out.println("conformance, RFC 8785: " + equal + " canonical forms are ours, " + refused
                + " texts outside the chain's JSON are refused");
        assertThat(equal + refused).isEqualTo(12);
    }

    /** The same object, built by adding its fields from the last to the first. */
    private static CanonicalJson backwards(CanonicalJson object) {
        List<Map.Entry<String, Json>> fields = new ArrayList<>(object.fields().entrySet());
        CanonicalJson built = CanonicalJson.EMPTY;
        for (int i = fields.size() - 1; i >= 0; i--) {
            built = built.with(fields.get(i).getKey(), fields.get(i).getValue());
        }
        return built;
    }
}
