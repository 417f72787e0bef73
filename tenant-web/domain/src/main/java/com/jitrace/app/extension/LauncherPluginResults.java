package com.jitrace.app.extension;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The launcher's result for each jar in the plugin folder at this start; empty when the application was started without the launcher. */
public record LauncherPluginResults(Path file) {
    /**
     * One jar.
     *
     * @param reason the launcher's code of a refusal, or ""
     * @param detail explanation for the operator, or ""
     */
    public record Line(String jar, boolean accepted, boolean signed, boolean shipped, String reason, String detail) {}

    public List<Line> lines() {
        if (!Files.exists(file)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file);
                JsonReader reader = JsonFactory.reader(in)) {
            return reader.readArray().getValuesAs(JsonObject.class).stream()
                    .map(jar -> new Line(
                            jar.getString("file", ""),
                            jar.getString("verdict", "").equals("accepted"),
                            jar.getBoolean("signed", false),
                            jar.getBoolean("shipped", false),
                            jar.getString("reason", ""),
                            jar.getString("detail", "")))
                    .toList();
        } catch (IOException | JsonException unreadable) {
            return List.of(new Line(String.valueOf(file.getFileName()), false, false, false, "UNREADABLE", ""));
        }
    }
}
