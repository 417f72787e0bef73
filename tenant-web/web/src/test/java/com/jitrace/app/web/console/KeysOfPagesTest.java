package com.jitrace.app.web.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A missing text would show as its key. */
class KeysOfPagesTest {
    private static final Pattern SAID = Pattern.compile("(?:say\\(|go\\(\"\\w+\",)\\s*[\"']([\\w.-]+\\w)[\"']\\s*[,)]");

    private static final Pattern TITLE = Pattern.compile("<j:column[^>]*\\stitle=\"([\\w.-]+)\"");

    @Test
    void everyTextThatAPageOrItsBeanNamesIsThere() throws IOException {
        Set<String> keys = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(xhtml|jte|java)"))
                    .toList()) {
                Stream.concat(
                                SAID.matcher(Files.readString(file)).results(),
                                TITLE.matcher(Files.readString(file)).results())
                        .forEach(said -> keys.add(said.group(1)));
            }
        }
        assertThat(keys)
                .contains("console.close", "draft.discarded")
                .filteredOn(key -> !Texts.in(Language.ENGLISH).has(key))
                .isEmpty();
    }
}
