package com.jitrace.pack.battery;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.jitrace.rules.FloorPlan;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FloorPlanTest {
    @Test
    void thisModuleFollowsItsOwnPlan() throws IOException {
        assertThat(FloorPlan.read(Path.of("src/test/resources/floor-plan.txt"))
                        .differences(CompiledClasses.FOLDER, Path.of("src/main/java")))
                .isEmpty();
    }

    @Test
    void aPackEntersNothingButTheSpiAndCdi() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "java.lang..",
                        "java.math..",
                        "java.time..",
                        "java.util..",
                        "com.jitrace.spi",
                        "com.jitrace.spi.packfile",
                        "com.jitrace.pack.battery",
                        "jakarta.enterprise..",
                        "jakarta.inject..",
                        "org.jspecify.annotations")
                .check(new ClassFileImporter().importPath(CompiledClasses.FOLDER));
    }
}
