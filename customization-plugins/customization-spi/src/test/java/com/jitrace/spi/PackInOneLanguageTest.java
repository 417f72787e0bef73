package com.jitrace.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PackInOneLanguageTest {
    private static final class GermanPack implements IndustryPack {
        @Override
        public String id() {
            return "tea";
        }

        @Override
        public String name() {
            return "Tea";
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public Optional<MessageBundle> messages() {
            return Optional.of(new MessageBundle("com.jitrace.spi.german"));
        }

        @Override
        public List<Locale> languages() {
            return List.of(Locale.GERMAN);
        }
    }

    @Test
    void everyReaderGetsThatLanguage() {
        assertThat(List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE, Locale.GERMAN))
                .map(language -> PackTexts.of(new GermanPack(), language).name())
                .containsOnly("Tee");
    }
}
