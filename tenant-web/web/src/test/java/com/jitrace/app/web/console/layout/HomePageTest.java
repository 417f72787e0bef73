package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import org.junit.jupiter.api.Test;

class HomePageTest {
    @Test
    void equalNewsAreOneLineWithTheirNumber() {
        Todo refused = new Todo("Not recorded.", "/goods");
        Todo done = new Todo("Done.", "/jobs/1");
        Todo another = new Todo("Done.", "/jobs/2");

        assertThat(HomePage.eachOnce(List.of(refused, done, refused, another, refused), Texts.in(Language.ENGLISH)))
                .containsExactly(new Todo("Not recorded. (3 times)", "/goods"), done, another);
    }
}
