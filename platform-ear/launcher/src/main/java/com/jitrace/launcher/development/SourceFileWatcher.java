package com.jitrace.launcher.development;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds files that were saved since the last check. */
final class SourceFileWatcher {
    private final List<Path> folders;
    private final Map<Path, FileTime> seen = new HashMap<>();

    SourceFileWatcher(List<Path> folders) throws IOException {
        this.folders = folders;
        changed();
    }

    /** New and changed files. Deleted files are not reported; their copies remain until the next build. */
    List<Path> changed() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    FileTime saved = Files.getLastModifiedTime(file);
                    if (!saved.equals(seen.put(file, saved))) {
                        found.add(file);
                    }
                }
            }
        }
        return found;
    }
}
