package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The app is not compiled, so a missing text or file would show only on a phone. */
class AppFilesTest {
    private static final Path APP = Path.of("src/main/webapp/m");

    private static List<Path> scripts() throws IOException {
        try (Stream<Path> files = Files.walk(APP)) {
            return files.filter(file -> file.toString().endsWith(".js")).toList();
        }
    }

    @Test
    void eachTextThatAScriptNamesIsThere() throws IOException {
        Set<String> keys = new TreeSet<>();
        for (Path script : scripts()) {
            String source = Files.readString(script);
            Map.of(
                            "say|button|link|card|fold|text|aside|form|filePicker",
                            "m.",
                            "field|codeField|choice|worded",
                            "m.field.",
                            "Refusal",
                            "m.refused.")
                    .forEach((callers, prefix) -> Pattern.compile("\\b(?:" + callers + ")\\('([\\w.-]+)'[,)]")
                            .matcher(source)
                            .results()
                            .forEach(call -> keys.add(prefix + call.group(1))));
        }
        assertThat(keys).hasSizeGreaterThan(100).allMatch(Texts.in(Language.ENGLISH)::has);
    }

    @Test
    void eachModuleIsKeptForTimesWithoutANetwork() throws IOException {
        assertThat(Files.readString(APP.resolve("worker.js")))
                .contains(scripts().stream()
                        .map(script -> script.getFileName().toString().replace(".js", ""))
                        // the browser stores a worker together with the scripts that it imports
                        .filter(name ->
                                !Set.of("worker", "push-renewal", "code-reader").contains(name))
                        .map(name -> "'" + name + "'")
                        .toList());
    }
}
