package com.jitrace.app.consumer.checker;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The checkers for Node.js and Java, and the files of an exported site that are the same for each brand. */
public final class OfflineCheckerFiles {
    public static final String PROGRAM = "jitrace-checker.mjs";
    public static final String JAVA_PROGRAM = "jitrace-checker.jar";
    public static final String SITE_PAGE = "site.html";
    public static final List<String> SITE_ASSETS = List.of(
            "site.js",
            "details.js",
            "facts.js",
            "verifier.js",
            "digest.js",
            "noble-ed25519.js",
            "noble-sha2.js",
            "public.css");

    /** Each after those that it imports. */
    private static final List<String> MODULES =
            List.of("facts.js", "details.js", "files.js", "log.js", "archives.js", "checker.js");

    private OfflineCheckerFiles() {}

    /** One file: the browser's verifier, and the command line in a block of its own, so that their names do not meet. */
    public static byte[] program() {
        String modules = MODULES.stream()
                .map(OfflineCheckerFiles::text)
                .collect(Collectors.joining("\n"))
                .replaceAll("(?m)^(import [^;]*;\\R|export )", "");
        return (text("verifier.js") + "{\n" + modules + "}\n").getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] read(String name) {
        try (InputStream file = OfflineCheckerFiles.class.getResourceAsStream(name)) {
            return Objects.requireNonNull(file, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(String name) {
        return new String(read(name), StandardCharsets.UTF_8);
    }
}
