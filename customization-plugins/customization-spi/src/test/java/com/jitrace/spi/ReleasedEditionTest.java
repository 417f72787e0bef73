package com.jitrace.spi;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiField;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import javassist.CtField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the interface with its released sources in {@code src/test/edition-1}, which never change. */
class ReleasedEditionTest {
    private static final Path RELEASED = Path.of("src/test/edition-1");

    @TempDir
    Path work;

    @Test
    void packsOfEditionOneStillLinkAndCompile() throws IOException {
        JApiCmpArchive released = archive("released", compile(RELEASED));
        JApiCmpArchive current = archive("current", CompiledClasses.FOLDER);

        assertThat(breakingChanges(released, current)).isEmpty();
        assertThat(breakingChanges(current, released))
                .as("the way back loses methods")
                .contains("com.jitrace.spi.IndustryPack.checkStep [METHOD_REMOVED]");
    }

    private static List<String> breakingChanges(JApiCmpArchive from, JApiCmpArchive to) {
        List<String> changes = new ArrayList<>();
        for (JApiClass type : new JarArchiveComparator(new JarArchiveComparatorOptions()).compare(from, to)) {
            String name = type.getFullyQualifiedName();
            changes.addAll(broken(name, type));
            type.getConstructors().forEach(constructor -> changes.addAll(broken("new " + name, constructor)));
            type.getMethods().forEach(method -> changes.addAll(broken(name + "." + method.getName(), method)));
            for (JApiField field : type.getFields()) {
                changes.addAll(broken(name + "." + field.getName(), field));
                if (hasAnotherValue(field) && !field.getName().equals("CURRENT")) {
                    changes.add(name + "." + field.getName() + " has another value");
                }
            }
        }
        return changes;
    }

    private static List<String> broken(String name, JApiCompatibility element) {
        return element.isBinaryCompatible() && element.isSourceCompatible()
                ? List.of()
                : List.of(name + " "
                        + element.getCompatibilityChanges().stream()
                                .map(JApiCompatibilityChange::getType)
                                .toList());
    }

    /** The compiler has copied constants into the packs, and japicmp does not compare their values. */
    private static boolean hasAnotherValue(JApiField field) {
        Optional<Object> released = field.getOldFieldOptional().map(CtField::getConstantValue);
        return released.isPresent()
                && !released.equals(field.getNewFieldOptional().map(CtField::getConstantValue));
    }

    private Path compile(Path sources) throws IOException {
        Path classes = work.resolve("classes");
        try (Stream<Path> files = Files.list(sources)) {
            Stream<String> options = Stream.of("--release", "21", "-proc:none", "-d", classes.toString());
            run("javac", Stream.concat(options, files.map(Path::toString)).toArray(String[]::new));
        }
        return classes;
    }

    private JApiCmpArchive archive(String name, Path classes) {
        Path jar = work.resolve(name + ".jar");
        run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        return new JApiCmpArchive(jar.toFile(), name);
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .as(tool)
                .isZero();
    }
}
