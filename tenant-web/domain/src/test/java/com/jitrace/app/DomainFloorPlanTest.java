package com.jitrace.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.rules.CompiledClasses;
import com.jitrace.rules.FloorPlan;
import com.jitrace.rules.TableOwners;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DomainFloorPlanTest {
    @Test
    void theDomainFollowsItsFloorPlan() throws IOException {
        assertThat(FloorPlan.read(Path.of("src/test/resources/floor-plan.txt"))
                        .differences(CompiledClasses.FOLDER, Path.of("src/main/java")))
                .isEmpty();
    }

    @Test
    void onlySyncNamesTheReadModelAndOnlyItsOwnersAreaChangesATable() throws IOException {
        assertThat(TableOwners.violations(List.of(
                        Path.of("src/main/java/com/jitrace/app"), Path.of("../web/src/main/java/com/jitrace/app"))))
                .isEmpty();
    }
}
