package com.jitrace.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test adds one violation to a small correct set of packages and checks that it is reported. */
class FloorPlanTest {
    private static final String SIGN =
            "/** A room. <b>stop</b> */ @NullMarked package %s; import org.jspecify.annotations.NullMarked;";

    @TempDir
    Path folder;

    @Test
    void thisModuleFollowsItsOwnPlan() throws IOException {
        assertThat(FloorPlan.read(Path.of("src/test/resources/floor-plan.txt"))
                        .differences(CompiledClasses.FOLDER, Path.of("src/main/java")))
                .isEmpty();
    }

    @Test
    void aBuildingThatFollowsThePlanHasNoDifferences() throws IOException {
        assertThat(differences("root p", clean())).isEmpty();
    }

    @Test
    void aBanOnARoomThatIsNotBuiltIsNamed() throws IOException {
        assertThat(differences("root p\nban c : java.util.Random", clean()))
                .containsExactly("a ban names room c, which is not built");
    }

    @Test
    void aUseOfALaterLayerIsNamedWithItsPlace() throws IOException {
        assertThat(differences("root p\nlayer a\nlayer b", clean())).isEmpty();
        assertThat(differences("root p\nlayer b\nlayer a", clean()))
                .singleElement()
                .asString()
                .startsWith("room b enters a, which is in a later layer: Field <p.b.B.a>");
    }

    @Test
    void aRoomWithoutALayerIsNamed() throws IOException {
        assertThat(differences("root p\nlayer a", clean())).containsExactly("room b is in no layer");
    }

    @Test
    void aCycleIsNamed() throws IOException {
        var files = new java.util.HashMap<>(clean());
        files.put("p/a/A.java", "package p.a; public class A { p.b.B b; }");
        assertThat(differences("root p", files)).contains("room a is part of a cycle");
    }

    @Test
    void aRoomWithoutASignIsNamed() throws IOException {
        var files = new java.util.HashMap<>(clean());
        files.remove("p/a/package-info.java");
        assertThat(differences("root p", files)).anyMatch(d -> d.startsWith("room a has no sign"));
    }

    @Test
    void aDumpingGroundIsNamed() throws IOException {
        var files = new java.util.HashMap<>(clean());
        files.put("p/util/U.java", "package p.util; public class U {}");
        files.put("p/util/package-info.java", SIGN.formatted("p.util"));
        assertThat(differences("root p", files)).contains("room util is a dumping ground: divide it by meaning");
    }

    @Test
    void aBannedClassIsNamed() throws IOException {
        assertThat(differences("root p\nban a : java.util.Random", clean()))
                .anyMatch(d -> d.startsWith("room a may not touch java.util.Random"));
    }

    @Test
    void anEntityInTheTextOfAQueryIsADependency() throws IOException {
        var files = new java.util.HashMap<>(clean());
        files.put("jakarta/persistence/Entity.java", "package jakarta.persistence; public @interface Entity {}");
        files.put("p/b/Bottle.java", "package p.b; @jakarta.persistence.Entity public class Bottle {}");
        files.put(
                "p/a/A.java",
                "package p.a; public class A { java.util.Random r; String q = \"select b from Bottle b where b.x = 1\"; }");
        assertThat(differences("root p\nlayer a\nlayer b", files))
                .contains("room a enters b, which is in a later layer: a query of p.a.A names Bottle");
    }

    @Test
    void twoClassesOfOneNameAreNamed() throws IOException {
        var files = new java.util.HashMap<>(clean());
        files.put("p/b/A.java", "package p.b; public class A {}");
        assertThat(differences("root p", files)).contains("two classes are called A: p.a.A, p.b.A");
    }

    @Test
    void anUnreadableLineIsNamed() {
        assertThatThrownBy(() -> FloorPlan.parse(List.of("root p", "what is this")))
                .hasMessageContaining("what is this");
    }

    private static Map<String, String> clean() {
        return Map.of(
                "p/a/A.java",
                "package p.a; public class A { java.util.Random r; }",
                "p/a/package-info.java",
                SIGN.formatted("p.a"),
                "p/b/B.java",
                "package p.b; public class B { p.a.A a; }",
                "p/b/package-info.java",
                SIGN.formatted("p.b"));
    }

    private List<String> differences(String plan, Map<String, String> files) throws IOException {
        Path sources = folder.resolve("src");
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments = new java.util.ArrayList<>(
                List.of("-nowarn", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
        for (var file : files.entrySet()) {
            Path path = sources.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
            arguments.add(path.toString());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        assertThat(compiler.run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return FloorPlan.parse(plan.lines().toList()).differences(classes, sources);
    }
}
