package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InjectedDependenciesTest {
    private static final String BEANS = """
            package p;
            import jakarta.inject.Inject;
            class Base { @Inject String inherited; Base() {} @Inject Base(int notCalled) {} }
            class Five { String notInjected; @Inject Five(int a, int b, int c, int d, int e, java.time.Clock notCounted, LotRepository neither) {} }
            class LotRepository {}
            class Seven extends Base {
                @Inject String field;
                @jakarta.ejb.EJB String bean;
                @jakarta.annotation.Resource String resource;
                @Inject Seven(int a) {}
                @Inject void set(int a, int b) {}
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void compileBeans() throws IOException {
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "--release",
                        "21",
                        "-proc:none",
                        "-d",
                        folder.resolve("classes").toString(),
                        source("Beans", BEANS),
                        source("Inject", "package jakarta.inject; public @interface Inject {}"),
                        source("EJB", "package jakarta.ejb; public @interface EJB {}"),
                        source("Resource", "package jakarta.annotation; public @interface Resource {}"));
        assertThat(exitCode).isZero();
    }

    @Test
    void everyWayOfInjectionCounts() throws IOException {
        assertThat(violations(""))
                .containsExactly(
                        "Seven has 7 injected dependencies, but may have 5: divide it (its line would be \"Seven 7\")");
    }

    @Test
    void aListedBeanMayKeepItsNumber() throws IOException {
        assertThat(violations("# a comment\nSeven 7\n")).isEmpty();
    }

    @Test
    void aListedBeanMayNotGrow() throws IOException {
        assertThat(violations("Seven 6")).singleElement().asString().contains("but may have 6");
    }

    @Test
    void theLineOfABeanThatShrankMustFollow() throws IOException {
        assertThat(violations("Seven 8")).containsExactly("exceptions.txt: lower the line to \"Seven 7\"");
    }

    @Test
    void aLineThatIsNotNeededMustGo() throws IOException {
        assertThat(violations("Five 6\nGone 9\nSeven 7"))
                .containsExactly(
                        "exceptions.txt: delete the line \"Five 6\"", "exceptions.txt: delete the line \"Gone 9\"");
    }

    @Test
    void aFaultyListIsRefused() {
        assertThatThrownBy(() -> violations("Seven")).hasMessageContaining("expected a name and a number");
        assertThatThrownBy(() -> violations("Seven 7\nSeven 8")).hasMessageContaining("listed twice");
    }

    private static List<String> violations(String exceptions) throws IOException {
        return InjectedDependencies.violations(
                folder.resolve("classes"), Files.writeString(folder.resolve("exceptions.txt"), exceptions));
    }

    private static String source(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name + ".java"), text).toString();
    }
}
