package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which of the shipped packs an installation offers to its brands.
 *
 * @param folder of the program, with the jars
 * @param setting {@code all}, {@code none}, or ids separated by commas
 */
public record OfferedIndustryPacksSetting(Path folder, String setting) {
    /** @throws StartFailedException if the setting names a pack that is not shipped */
    public List<String> among(List<String> shipped) {
        List<String> chosen = switch (setting) {
            case "all" -> shipped;
            case "none" -> List.of();
            default ->
                Stream.of(setting.split(",")).map(String::strip).distinct().toList();
        };
        if (!shipped.containsAll(chosen)) {
            throw new StartFailedException("JITRACE_SHIPPED_PACKS must be all, none, or some of "
                    + String.join(",", shipped) + ", not " + setting);
        }
        return chosen;
    }
}
