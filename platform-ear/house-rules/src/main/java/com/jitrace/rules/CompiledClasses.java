package com.jitrace.rules;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Imports a module's classes once for all tests of a process, because an import takes several seconds. */
public final class CompiledClasses {
    /** Soft, because the domain's classes take a third of a test's heap. */
    private static final Map<Path, SoftReference<JavaClasses>> IMPORTED = new HashMap<>();

    private CompiledClasses() {}

    /** The classes of the module whose tests are running. */
    public static JavaClasses ofThisModule() {
        return in(Path.of("target/classes"));
    }

    /** The folder must not change afterwards. */
    static synchronized JavaClasses in(Path folder) {
        SoftReference<JavaClasses> known = IMPORTED.get(folder);
        JavaClasses classes = known == null ? null : known.get();
        if (classes == null) {
            classes = new ClassFileImporter().importPath(folder);
            IMPORTED.put(folder, new SoftReference<>(classes));
        }
        return classes;
    }
}
