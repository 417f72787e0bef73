package com.jitrace.app.organisation.domainvalidation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofsTest {

    @Test
    void aLineOfTheFileIsAProofForItsDomainOnly(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("domain-proofs.csv");
        DomainTokenLookup proofs = new DomainTokenFileLookup(file, (domain, token) -> Optional.empty());
        assertThat(proofs.look("a.example", "t")).isEmpty();
        Files.writeString(file, "a.example,t\n");
        assertThat(proofs.look("a.example", "t")).contains(DomainTokenLookup.Found.FILE);
        assertThat(proofs.look("b.example", "t")).isEmpty();
        assertThat(proofs.look("a.example", "u")).isEmpty();
    }
}
