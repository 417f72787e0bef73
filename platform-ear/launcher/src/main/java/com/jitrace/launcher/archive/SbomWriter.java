package com.jitrace.launcher.archive;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the components as CycloneDX 1.6, without a time or serial number, so that equal builds give equal lists. */
final class SbomWriter {
    /** It allows no character that JSON would have to escape. */
    private static final Pattern PURL = Pattern.compile("pkg:[a-z]+/(?:([\\w.%-]+)/)?([\\w.+-]+)(?:@([\\w.:+-]+))?");

    private SbomWriter() {}

    static String json(String version, List<ThirdPartyComponent> components) {
        return """
                {
                  "bomFormat": "CycloneDX",
                  "specVersion": "1.6",
                  "version": 1,
                  "metadata": {"component": {"type": "application", "name": "jitrace", "version": "%s", "licenses": [{"expression": "Apache-2.0"}]}},
                  "components": [
                %s
                  ]
                }
                """.formatted(version, components.stream().map(SbomWriter::json).collect(Collectors.joining(",\n")));
    }

    private static String json(ThirdPartyComponent component) {
        String hash = component
                .sha256()
                .map(hex -> ", \"hashes\": [{\"alg\": \"SHA-256\", \"content\": \"" + hex + "\"}]")
                .orElse("");
        String parts = component.parts().stream()
                .map(part -> "\n      {" + identity(part) + "}")
                .collect(Collectors.joining(","));
        return "    {" + identity(component.purl()) + ", \"licenses\": [{\"expression\": \"" + component.licence()
                + "\"}]" + hash + (parts.isEmpty() ? "" : ", \"components\": [" + parts + "]") + "}";
    }

    private static String identity(String purl) {
        Matcher parts = PURL.matcher(purl);
        if (!parts.matches()) {
            throw new IllegalArgumentException(purl + " is no package URL");
        }
        return "\"type\": \"library\""
                + (parts.group(1) == null
                        ? ""
                        : ", \"group\": \"" + parts.group(1).replace("%40", "@") + "\"")
                + ", \"name\": \"" + parts.group(2) + "\""
                + (parts.group(3) == null ? "" : ", \"version\": \"" + parts.group(3) + "\"")
                + ", \"purl\": \"" + purl + "\"";
    }
}
