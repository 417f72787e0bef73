package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageSizesTest {
    @TempDir
    Path root;

    @Test
    void subpackagesCountOnTheirOwn() throws IOException {
        fill("web", 35);
        fill("web/rest", 35);
        assertThat(violations("")).isEmpty();
    }

    @Test
    void aPackageWithOneFileTooManyNeedsAnException() throws IOException {
        fill("web/rest", 36);
        assertThat(violations("")).singleElement().asString().startsWith("web.rest has 36 files, but may have 35");
        assertThat(violations("web.rest 36")).isEmpty();
    }

    private void fill(String folder, int files) throws IOException {
        Path made = Files.createDirectories(root.resolve(folder));
        for (int i = 0; i < files; i++) {
            Files.createFile(made.resolve("C" + i + ".java"));
        }
    }

    private List<String> violations(String exceptions) throws IOException {
        return PackageSizes.violations(root, Files.writeString(root.resolve("exceptions.txt"), exceptions));
    }
}
