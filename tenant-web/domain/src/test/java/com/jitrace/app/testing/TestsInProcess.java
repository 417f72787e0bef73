package com.jitrace.app.testing;

import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs unit tests that use the database in a process of their own, because {@link TestApplication} uses one database server per process. */
final class TestsInProcess {
    /** Begins the line with the numbers of tests. */
    static final String RESULT = "result: ";

    /** The ways in which a test gets the database. */
    private static final List<Class<?>> WITH_DATABASE =
            List.of(TestApplication.class, TestOrganisation.class, TestChannel.class, TestWorks.class);

    private static final Path SOURCES =
            Path.of(System.getProperty("jitrace.root", "../.."), "tenant-web/domain/src/test/java");

    private TestsInProcess() {}

    /** The argument is a tag expression, which chooses among the tests. Exits with code 1 if a test fails or none is found. */
    public static void main(String[] arguments) throws IOException {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(TestSize.eachNthInTheMiddleSize(8, withDatabase()))
                                .filters(TagFilter.includeTags(arguments[0]))
                                .build(),
                        summary);
        TestExecutionSummary result = summary.getSummary();
        result.printFailuresTo(new PrintWriter(System.out, true));
        System.out.println(RESULT + result.getTestsSucceededCount() + " tests passed, " + result.getTotalFailureCount()
                + " failures");
        System.exit(result.getTotalFailureCount() == 0 && result.getTestsSucceededCount() > 0 ? 0 : 1);
    }

    private static List<ClassSelector> withDatabase() throws IOException {
        List<ClassSelector> classes = new ArrayList<>();
        try (Stream<Path> all = Files.walk(SOURCES)) {
            for (Path source : all.filter(file -> file.toString().endsWith("Test.java"))
                    .sorted()
                    .toList()) {
                String text = Files.readString(source);
                if (WITH_DATABASE.stream().map(Class::getSimpleName).anyMatch(text::contains)) {
                    classes.add(DiscoverySelectors.selectClass(SOURCES.relativize(source)
                            .toString()
                            .replace(".java", "")
                            .replace('/', '.')));
                }
            }
        }
        return classes;
    }
}
