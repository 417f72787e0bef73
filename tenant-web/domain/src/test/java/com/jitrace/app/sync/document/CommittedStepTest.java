package com.jitrace.app.sync.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommittedStepTest {
    private static CommittedStep sealed(byte[] salt, String step, Map<String, String> values) {
        return CommittedStep.of(salt, new StepDocument(step, values)).orElseThrow();
    }

    @Test
    void itsBytesAreThoseOfTheSpecification() throws IOException {
        CommittedStep step = sealed(new byte[16], "x.test", Map.of("x.bar", "24"));

        assertThat(Files.readString(Path.of("../../docs/spec/documents.md")))
                .contains("\n" + step.values().getFirst() + "\n"
                        + Hash.over(step.list().canonical()).hex() + "\n");
    }

    @Test
    void oneValueAndTheListTellNothingOfTheOthers() {
        CommittedStep step = sealed(new byte[16], "x.test", Map.of("x.bar", "24", "x.tester", "Li"));

        assertThat(step.list().texts("sealed")).hasSize(8).doesNotHaveDuplicates();
        assertThat(step.list().toString() + step.value("x.bar").orElseThrow())
                .doesNotContain("tester", step.value("x.tester").orElseThrow().text("salt"));
    }

    @Test
    void aStepOfAnInstalledPackIsCommittedAsAWhole() {
        assertThat(CommittedStep.of(new byte[16], new StepDocument("ship", Map.of("food.celsius", "4"))))
                .isEmpty();
        assertThat(CommittedStep.of(
                        new byte[16], new StepDocument("ship", Map.of("food.celsius", "4", "x.lorry", "7"))))
                .isPresent();
    }
}
