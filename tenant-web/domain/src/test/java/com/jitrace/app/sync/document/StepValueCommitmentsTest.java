package com.jitrace.app.sync.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StepValueCommitmentsTest {
    private static StepValueCommitments sealed(byte[] salt, String step, Map<String, String> values) {
        return StepValueCommitments.of(salt, new StepPackValuesDocument(step, values))
                .orElseThrow();
    }

    @Test
    void itsBytesAreThoseOfTheSpecification() throws IOException {
        StepValueCommitments step = sealed(new byte[16], "x.test", Map.of("x.bar", "24"));

        assertThat(Files.readString(Path.of("../../docs/spec/documents.md")))
                .contains("\n" + step.values().getFirst() + "\n"
                        + Hash.over(step.list().canonical()).hex() + "\n");
    }

    @Test
    void oneValueAndTheListTellNothingOfTheOthers() {
        StepValueCommitments step = sealed(new byte[16], "x.test", Map.of("x.bar", "24", "x.tester", "Li"));

        assertThat(step.list().texts("sealed")).hasSize(8).doesNotHaveDuplicates();
        assertThat(step.list().toString() + step.value("x.bar").orElseThrow())
                .doesNotContain("tester", step.value("x.tester").orElseThrow().text("salt"));
    }

    @Test
    void aStepOfAnInstalledPackIsCommittedAsAWhole() {
        assertThat(StepValueCommitments.of(
                        new byte[16], new StepPackValuesDocument("ship", Map.of("food.celsius", "4"))))
                .isEmpty();
        assertThat(StepValueCommitments.of(
                        new byte[16], new StepPackValuesDocument("ship", Map.of("food.celsius", "4", "x.lorry", "7"))))
                .isPresent();
    }
}
