package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;

/** Counts the starts of an application server for {@code .ci/report}, and refuses a class that {@code .ci/budget} does not list. */
public final class ServerStarts {
    private static final String LISTED = "own-product ";
    /** These start a product for many classes. */
    private static final Set<String> SHARED = Set.of("DemoTemplate", "SharedProduct");

    private ServerStarts() {}

    /** Call it before each start, in the thread of the test. */
    public static void count() {
        String starter = starter();
        try {
            if (!SHARED.contains(starter)) {
                assertThat(listed())
                        .as("%s starts a product of its own: use the shared one, or list it in .ci/budget", starter)
                        .contains(starter);
            }
            Files.writeString(
                    Running.root().resolve("platform-ear/acceptance/target/server-starts"),
                    starter + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The nearest caller that shares its product, or else the class that JUnit called. */
    private static String starter() {
        List<String> callers = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> name.startsWith(ServerStarts.class.getPackageName()))
                        .map(name -> name.replaceAll(".*\\.|\\$.*", ""))
                        .toList());
        return callers.stream().filter(SHARED::contains).findFirst().orElse(callers.getLast());
    }

    private static List<String> listed() throws IOException {
        return Files.readAllLines(Running.root().resolve(".ci/budget")).stream()
                .filter(line -> line.startsWith(LISTED))
                .map(line -> line.split(" +")[1])
                .toList();
    }
}
