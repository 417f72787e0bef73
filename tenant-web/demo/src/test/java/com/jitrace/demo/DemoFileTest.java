package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoFileTest {
    @Test
    void sectionsKeepTheirOrderWhicheverIsWrittenFirstAndKeysWaitForTheFirstItems(@TempDir Path folder) {
        Path file = folder.resolve("demo.json");
        DemoFile first = new DemoFile(file, "test");
        DemoFile second = first.nextSection();

        add(second, "later");
        add(first, "earlier");

        assertThat(new DemoFile(file, "test").signIns)
                .extracting(DemoFile.SignIn::role)
                .containsExactly("earlier", "later");
        assertThat(new DemoFile(file, "test").keys).isEmpty();

        first.items.add(new DemoFile.Item("OPEN", "url", "gtin", "serial", ""));
        first.write();

        assertThat(new DemoFile(file, "test").keys)
                .extracting(DemoFile.Key::role)
                .containsExactly("earlier", "later");
    }

    @Test
    void aLaterStartListsNothingTwice(@TempDir Path folder) {
        Path file = folder.resolve("demo.json");
        add(new DemoFile(file, "test"), "old");

        add(new DemoFile(file, "test").nextSection(), "new");

        assertThat(new DemoFile(file, "test").signIns)
                .extracting(DemoFile.SignIn::role)
                .containsExactly("old", "new");
    }

    private static void add(DemoFile demo, String role) {
        demo.signIns.add(new DemoFile.SignIn(role, role + "@demo", "password"));
        demo.keys.add(new DemoFile.Key(role, "key"));
        demo.write();
    }
}
