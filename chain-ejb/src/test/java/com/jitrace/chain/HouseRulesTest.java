package com.jitrace.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.jitrace.rules.FloorPlan;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class HouseRulesTest {
    @Test
    void theChainIsBuiltLikeItsFloorPlan() throws IOException {
        assertThat(FloorPlan.read(Path.of("src/test/resources/floor-plan.txt"))
                        .differences(CompiledClasses.FOLDER, Path.of("src/main/java")))
                .isEmpty();
    }
}
