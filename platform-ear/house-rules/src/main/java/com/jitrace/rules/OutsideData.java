package com.jitrace.rules;

import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/** Test data that are not in the repository, but in {@code ../shared} beside it. docs/develop/testing.md says where they come from. */
public final class OutsideData {
    private OutsideData() {}

    /** @param name below that folder; it need not exist */
    public static Path path(String name) {
        return Path.of(System.getProperty("jitrace.root", ".."), "../shared", name)
                .toAbsolutePath()
                .normalize();
    }

    /** Skips the calling test if the file or folder is missing, and says so in the build's output and in the test's report. */
    public static void require(Path data) {
        if (!Files.exists(data)) {
            String reason = "no outside data: " + data;
            System.out.println("skipped, " + reason);
            throw new TestAbortedException(reason);
        }
    }
}
