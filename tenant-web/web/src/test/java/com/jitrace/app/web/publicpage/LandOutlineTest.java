package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LandOutlineTest {
    private static final int HALF_THE_WORLD = 720;

    /** An edge from one side of the map to the other swaps land and sea in a stripe. */
    @Test
    void noEdgeRunsAcrossTheMap() throws IOException {
        String svg = Files.readString(Path.of("src/main/webapp/static/land.svg"));

        assertThat(Pattern.compile("l([-0-9 ]+)z").matcher(svg).results())
                .isNotEmpty()
                .allSatisfy(shape -> {
                    int[] steps = Pattern.compile("-?[0-9]+")
                            .matcher(shape.group(1))
                            .results()
                            .mapToInt(step -> Integer.parseInt(step.group()))
                            .toArray();
                    int east = 0;
                    for (int i = 0; i < steps.length; i += 2) {
                        assertThat(steps[i]).isBetween(-HALF_THE_WORLD, HALF_THE_WORLD);
                        east += steps[i];
                    }
                    assertThat(east).as("the closing edge").isBetween(-HALF_THE_WORLD, HALF_THE_WORLD);
                });
    }
}
