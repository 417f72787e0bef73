package com.jitrace.app.organisation.partner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A feature cannot find the party of a declined offer. */
class PartyScopeTest {
    @Test
    void onlyAdmissionAndTheListOfPartnershipsLookAtEveryParty() throws IOException {
        List<String> callers = new ArrayList<>();
        for (String root : List.of("src/main/java", "../web/src/main/java", "../demo/src/main/java")) {
            try (Stream<Path> files = Files.walk(Path.of(root))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.readString(file).contains("PartyScope.ANY")) {
                        callers.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }

        assertThat(callers)
                .containsExactlyInAnyOrder(
                        "AdmissionService",
                        "PartnerAdmissionRequestCreator",
                        "AdmittedPartnerRegistrar",
                        "PartnershipOfferService");
    }
}
