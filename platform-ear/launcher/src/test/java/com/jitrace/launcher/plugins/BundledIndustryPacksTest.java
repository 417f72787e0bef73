package com.jitrace.launcher.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.plugins.PluginJarStatus.Reason;
import com.jitrace.launcher.plugins.PluginJarStatus.Trust;
import com.jitrace.launcher.settings.OfferedIndustryPacksSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledIndustryPacksTest {
    private final List<String> said = new ArrayList<>();

    @TempDir
    Path folder;

    @BeforeEach
    void shipTwoPacks() throws IOException {
        PackJar.of("food", "2").write(folder.resolve("food-pack.jar"));
        PackJar.of("wine", "2").write(folder.resolve("wine-pack.jar"));
    }

    @Test
    void theyAreAcceptedWithoutASignature() {
        assertThat(report("all").lines())
                .containsExactly(
                        "pack accepted  food-pack.jar: food, shipped with JiTrace",
                        "pack accepted  wine-pack.jar: wine, shipped with JiTrace");
        assertThat(report("all").json()).contains("\"signed\": false, \"shipped\": true");
    }

    @Test
    void aJarOfThePluginFolderWinsAlsoWhenItIsRefused() {
        Accepted own = new Accepted(Path.of("plugins/ours.jar"), "", "wine", Trust.SIGNED);
        assertThat(report("all", own).accepted())
                .extracting(Accepted::file)
                .containsExactly(own.file(), folder.resolve("food-pack.jar"));
        assertThat(said).containsExactly("the shipped pack wine is left out while plugins/ours.jar is there");
        assertThat(report("all", own.refused(Reason.UNSIGNED, "")).accepted())
                .extracting(Accepted::id)
                .containsExactly("food");
    }

    @Test
    void theOperatorChoosesAmongThem() {
        assertThat(report("none").verdicts()).isEmpty();
        assertThat(report("wine, wine").accepted()).extracting(Accepted::id).containsExactly("wine");
        assertThatThrownBy(() -> report("wien")).hasMessageContaining("some of food,wine, not wien");
    }

    @Test
    void aDamagedOneIsRefusedAlone() throws IOException {
        Files.writeString(folder.resolve("food-pack.jar"), "PK");
        assertThat(report("all").refused()).extracting(PluginJarStatus::id).containsExactly("food");
        assertThat(report("all").accepted()).hasSize(1);
    }

    private PluginJarCheckResults report(String setting, PluginJarStatus... pluginFolder) {
        return BundledIndustryPacks.addTo(
                new PluginJarCheckResults(List.of(pluginFolder)),
                new OfferedIndustryPacksSetting(folder, setting),
                said::add);
    }
}
