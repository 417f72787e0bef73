package com.jitrace.rules;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Imports a module's classes once for all tests of a process, because an import takes several seconds. */
public final class CompiledClasses {
    /** Relative to a module. A build without Error Prone has a folder of its own. */
    public static final Path FOLDER = Path.of("target", System.getProperty("jitrace.test.classes", "classes"));

    /** Soft, because the domain's classes take a third of a test's heap. */
    private static final Map<List<Path>, SoftReference<JavaClasses>> IMPORTED = new HashMap<>();

    private CompiledClasses() {}

    /** The classes of the module whose tests are running. */
    public static JavaClasses ofThisModule() {
        return in(FOLDER);
    }

    /** The folders must not change afterwards. */
    public static synchronized JavaClasses in(Path... folders) {
        SoftReference<JavaClasses> known = IMPORTED.get(List.of(folders));
        JavaClasses classes = known == null ? null : known.get();
        if (classes == null) {
            classes = new ClassFileImporter().importPaths(folders);
            IMPORTED.put(List.of(folders), new SoftReference<>(classes));
        }
        return classes;
    }
}
