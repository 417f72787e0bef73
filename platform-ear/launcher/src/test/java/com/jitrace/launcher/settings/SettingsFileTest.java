package com.jitrace.launcher.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
    @TempDir
    private Path folder;

    @Test
    void theSampleOffersEverySettingOfTheManual() throws IOException {
        String manual = Files.readString(Path.of("../../docs/operate/install.md"))
                .split("\n## Settings\n")[1]
                .split("\n## ")[0];
        Set<String> rows = Pattern.compile("(?m)^\\| .*")
                .matcher(manual)
                .results()
                .flatMap(row ->
                        Pattern.compile("^\\| ([^|]*)").matcher(row.group()).results())
                .flatMap(cell -> Pattern.compile("JITRACE_[A-Z_]+")
                        .matcher(cell.group(1))
                        .results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
        assertThat(SettingsFile.defaults().keySet()).hasSizeGreaterThan(20).isEqualTo(rows);
    }

    @Test
    void theSampleSaysTheDefaultsOfTheCode() {
        LauncherSettings usual = LauncherSettings.from(name -> "", ProgramFileLocations.ARCHIVE);
        LauncherSettings written = LauncherSettings.from(
                name -> SettingsFile.defaults().getOrDefault(name, ""), ProgramFileLocations.ARCHIVE);
        assertThat(written.home()).isEqualTo(usual.home());
        assertThat(written.web()).isEqualTo(usual.web());
        assertThat(written.database()).isEqualTo(usual.database());
        assertThat(written.plugins()).isEqualTo(usual.plugins());
        assertThat(written.application())
                .usingRecursiveComparison()
                .ignoringFields("governance.origin")
                .isEqualTo(usual.application());
    }

    @Test
    void aValueIsTakenAsItStands() throws IOException {
        assertThat(read("# a comment\n\n JITRACE_DB_PASSWORD = a\\b#c=d\"e \nJITRACE_OPERATOR_NAME=\"Our registry\"\n"))
                .isEqualTo(Map.of("JITRACE_DB_PASSWORD", "a\\b#c=d\"e", "JITRACE_OPERATOR_NAME", "Our registry"));
    }

    @Test
    void aLineThatSetsNothingIsRefusedWithItsNumber() {
        assertThatThrownBy(() -> read("JITRACE_PORT=1\nJITRACE_PROT=8081\n"))
                .hasMessageContaining("Line 2 of ")
                .hasMessageContaining("JITRACE_PROT, which is no setting");
        assertThatThrownBy(() -> read("export JITRACE_PORT=1\n"))
                .hasMessageContaining("must look like JITRACE_PORT=8080");
        assertThatThrownBy(() -> read("JITRACE_PORT=1\nJITRACE_PORT=2\n")).hasMessageContaining("again");
        assertThatThrownBy(() -> SettingsFile.read(folder.resolve("none")))
                .hasMessageContaining("cannot be read")
                .hasMessageContaining("JITRACE_CONF");
    }

    @Test
    void furtherDatabaseServersHaveNumberedSettings() throws IOException {
        Map<String, String> written = read("""
                JITRACE_DB_7_URL=jdbc:mysql://127.0.0.1:3307/
                JITRACE_DB_7_ADMIN_USER=admin
                JITRACE_DB_7_ADMIN_PASSWORD=a
                JITRACE_DB_7_USER=app
                """);
        UnaryOperator<String> lookUp = name -> written.getOrDefault(name, "");
        assertThatThrownBy(() -> LauncherSettings.from(lookUp))
                .hasMessageContaining("JITRACE_DB_7_PASSWORD is missing");
        written.put("JITRACE_DB_7_PASSWORD", "b");
        assertThat(LauncherSettings.from(lookUp).furtherServers())
                .extracting(External::number)
                .containsExactly(7);
        written.put("JITRACE_DB_8_URL", "jdbc:mysql://127.0.0.1:3307/");
        assertThatThrownBy(() -> LauncherSettings.from(lookUp)).hasMessageContaining("name the same server");
        for (String name : List.of("JITRACE_DB_1_URL", "JITRACE_DB_65_URL", "JITRACE_DB_2_ULR")) {
            assertThatThrownBy(() -> read(name + "=x")).hasMessageContaining("which is no setting");
        }
    }

    private Map<String, String> read(String text) throws IOException {
        return SettingsFile.read(Files.writeString(folder.resolve("jitrace.conf"), text));
    }
}
