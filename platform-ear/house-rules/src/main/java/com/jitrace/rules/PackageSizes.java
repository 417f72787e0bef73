package com.jitrace.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Limits the source files of one package; its package-info.java counts, its subpackages do not. */
public final class PackageSizes {
    private static final SizeLimit LIMIT = new SizeLimit(35, "files");

    private PackageSizes() {}

    /**
     * The packages with too many files, and the exceptions that are out of date; empty if there are none.
     *
     * @param root the source folder of the package that contains all others
     * @param exceptions lines like {@code web.rest 62}, with names relative to the root
     */
    public static List<String> violations(Path root, Path exceptions) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            Map<String, Integer> sizes = files.filter(file -> file.toString().endsWith(".java"))
                    .collect(Collectors.toMap(file -> packageOf(root.relativize(file)), file -> 1, Integer::sum));
            return LIMIT.violations(sizes, exceptions);
        }
    }

    static String packageOf(Path file) {
        Path folder = file.getParent();
        return folder == null
                ? "."
                : folder.toString().replace(file.getFileSystem().getSeparator(), ".");
    }
}
