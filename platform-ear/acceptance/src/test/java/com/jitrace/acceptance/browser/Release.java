package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.Running;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.rules.OutsideData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder with what one released version left behind; the README beside it describes the files. */
record Release(Path folder) {
    private static final String DATA = "data.tar.xz";

    /** Its released jars have a panel, so an upgrade step deletes them, and the shipped pack takes over. */
    private static final String WINE_PACK = "wine-pack.jar";

    private static final String FIRST = "1b4426f";
    static final String NEWEST = "a257c130";

    static List<String> older() {
        return List.of(FIRST, "5b19794a", "ca2e72b4", "e7ee92f2");
    }

    static Stream<String> all() {
        return Stream.concat(older().stream(), Stream.of(NEWEST));
    }

    /** Skips the test if its data are missing. The first release has no folder of its own. */
    static Release named(String name) {
        Path folder = OutsideData.path("released")
                .resolve(name.equals(FIRST) ? "" : name)
                .normalize();
        OutsideData.require(folder.resolve(DATA));
        return new Release(folder);
    }

    /** For commands on a data folder, with the application that the tests run. */
    static LauncherSettings settings(Path home) {
        Map<String, String> all = Map.of(
                "JITRACE_ROOT",
                Running.root().toString(),
                "JITRACE_HOME",
                home.toString(),
                "JITRACE_WAR",
                System.getProperty("jitrace.war", ""));
        return LauncherSettings.from(name -> all.getOrDefault(name, ""));
    }

    /** When the release stopped, by a file that its database wrote then; call it before anything opens the folder. */
    static Instant stoppedAt(Path home) throws IOException {
        return Files.getLastModifiedTime(home.resolve("db/ib_buffer_pool")).toInstant();
    }

    /** A new data folder with the release's data and packs. */
    Path unpack() throws IOException, InterruptedException {
        Path home = Running.newHome("old");
        Process tar = new ProcessBuilder("tar", "-xJf", folder.resolve(DATA).toString(), "-C", home.toString())
                .inheritIO()
                .start();
        assertThat(tar.waitFor()).isZero();
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        for (Path pack : packs()) {
            Files.copy(pack, plugins.resolve(pack.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
        Files.deleteIfExists(plugins.resolve(WINE_PACK));
        return home;
    }

    List<Path> packs() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith("-pack.jar") && !file.endsWith(WINE_PACK))
                    .toList();
        }
    }

    JsonObject contents() throws IOException {
        return read(folder.resolve("contents.json"));
    }

    /** Empty for a release that had no owners. */
    Optional<JsonObject> owners() throws IOException {
        Path file = folder.resolve("owners.json");
        return Files.exists(file) ? Optional.of(read(file)) : Optional.empty();
    }

    private static JsonObject read(Path file) throws IOException {
        return JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    }

    /** The objects of a list that must be there. */
    static List<JsonObject> rows(JsonObject of, String list) {
        assertThat(of.getAsJsonArray(list)).as(list).isNotEmpty();
        return of.getAsJsonArray(list).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    /** The texts of a list that may be left out. */
    static List<String> texts(JsonObject of, String list) {
        return of.has(list)
                ? of.getAsJsonArray(list).asList().stream()
                        .map(JsonElement::getAsString)
                        .toList()
                : List.of();
    }

    static String text(JsonObject of, String member) {
        return of.get(member).getAsString();
    }

    /** The code at the end of an item's address. */
    static String code(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
