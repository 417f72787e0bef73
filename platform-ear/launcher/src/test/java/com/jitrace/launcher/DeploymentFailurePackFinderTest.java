package com.jitrace.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.plugins.PackJar;
import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.plugins.PluginJarStatus.Trust;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentFailurePackFinderTest {
    @Test
    void aShippedPackIsSuspectedOnlyIfTheLogNamesIt(@TempDir Path folder) throws IOException {
        Path food = PackJar.of("food", "2")
                .source("p.Food", "package p; class Food {}")
                .write(folder.resolve("food.jar"));
        Accepted shipped = new Accepted(food, "", "food", Trust.SHIPPED);
        Accepted own = new Accepted(PackJar.of("tea", "2").write(folder.resolve("tea.jar")), "", "tea", Trust.SIGNED);

        assertThat(DeploymentFailurePackFinder.among(List.of(shipped, own), "at p.Food.register"))
                .containsExactly(shipped);
        assertThat(DeploymentFailurePackFinder.among(List.of(shipped, own), "not deployed"))
                .containsExactly(own);
        assertThat(DeploymentFailurePackFinder.among(List.of(shipped), "not deployed"))
                .isEmpty();
    }
}
