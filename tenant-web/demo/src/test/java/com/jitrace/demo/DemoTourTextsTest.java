package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import org.junit.jupiter.api.Test;

class DemoTourTextsTest {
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
