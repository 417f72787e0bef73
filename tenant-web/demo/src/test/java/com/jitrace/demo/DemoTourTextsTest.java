package com.jitrace.demo;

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

class DemoTourTextsTest {
    private static final Pattern SAID = Pattern.compile("say\\(\\s*\"([\\w.-]+\\w)\"\\s*[,)]");

    /** A missing text would show as its key. */
    @Test
    void everyTextThatTheTourNamesIsThere() throws IOException {
        Set<String> keys = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(jte|java)"))
                    .toList()) {
                SAID.matcher(Files.readString(file)).results().forEach(said -> keys.add(said.group(1)));
            }
        }
        Texts english = DemoTour.textsIn(Language.ENGLISH);

        assertThat(keys)
                .contains("tour.audit")
                .filteredOn(key -> !english.has(key))
                .isEmpty();
    }

    @Test
    void theTourHasEachOfItsTextsInBothLanguagesAndTheApplicationHasNone() {
        Texts english = DemoTour.textsIn(Language.ENGLISH);
        Texts chinese = DemoTour.textsIn(Language.CHINESE);

        assertThat(chinese.startingWith("tour.").keySet())
                .contains("tour.title")
                .isEqualTo(english.startingWith("tour.").keySet());
        assertThat(chinese.say("tour.role.cells-admin")).isEqualTo("电芯厂");
        assertThat(english.has("page.language")).isTrue();
        assertThat(Texts.in(Language.ENGLISH).startingWith("tour.")).isEmpty();
    }
}
