package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A file of settings: lines {@code NAME=value}, empty lines, and comments that begin with #. A value is taken as it stands, because passwords may
 * contain any character; only a pair of double quotes around it is left out.
 */
public final class SettingsFile {
    private static final Pattern LINE = Pattern.compile("\\s*([A-Za-z0-9_]+)\\s*=\\s*(.*?)\\s*");
    private static final Pattern OFFERED = Pattern.compile("(?m)^#(JITRACE_[A-Z_]+)=(.*)$");

    private SettingsFile() {}

    /** Throws with the number of the first line that is no setting, so that a misspelt name is not ignored. */
    public static Map<String, String> read(Path file) {
        Map<String, String> settings = new HashMap<>();
        Set<String> known = defaults().keySet();
        int number = 0;
        for (String line : lines(file)) {
            number++;
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            Matcher setting = LINE.matcher(line);
            String place = "Line " + number + " of " + file;
            if (!setting.matches()) {
                throw new StartFailedException(place + " must look like JITRACE_PORT=8080");
            }
            String name = setting.group(1);
            if (!known.contains(DatabaseSettings.withoutNumber(name))) {
                throw new StartFailedException(place + " sets " + name
                        + ", which is no setting of this file: see the sample" + " etc/jitrace.conf for their names");
            }
            if (settings.put(name, unquoted(setting.group(2))) != null) {
                throw new StartFailedException(place + " sets " + name + " again: leave one of the two lines");
            }
        }
        return settings;
    }

    private static Iterable<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new StartFailedException(
                    "The settings file " + file + " cannot be read ("
                            + e.getClass().getSimpleName()
                            + "): correct its name (JITRACE_CONF) or its rights, or run this as the user of the service",
                    e);
        }
    }

    private static String unquoted(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        return quoted ? value.substring(1, value.length() - 1) : value;
    }

    /** The settings of the sample file with their defaults; "" for those without one. */
    static Map<String, String> defaults() {
        return OFFERED.matcher(sample())
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2)));
    }

    private static String sample() {
        try (InputStream in = SettingsFile.class.getResourceAsStream("jitrace.conf")) {
            if (in == null) {
                throw new IllegalStateException("the sample of the settings file is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
