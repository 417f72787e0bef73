package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.jitrace.rules.FloorPlan;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DemoFloorPlanTest {
    /** The compiled templates are outside {@code com}: they are pages and no room. */
    @Test
    void theDemoFollowsItsFloorPlan() throws IOException {
        assertThat(FloorPlan.read(Path.of("src/test/resources/floor-plan.txt"))
                        .differences(CompiledClasses.FOLDER.resolve("com"), Path.of("src/main/java")))
                .isEmpty();
    }
}
