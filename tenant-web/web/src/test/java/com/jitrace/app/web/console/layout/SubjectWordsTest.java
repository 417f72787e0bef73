package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.governance.GovernanceProposal;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubjectWordsTest {
    @Test
    void everySubmissionIsCalledBySomethingThatAPersonReads() {
        // a claim is carried as "ownership"
        Stream<String> acts = Arrays.stream(AuthorisableAct.values())
                .filter(act -> act != AuthorisableAct.CLAIM)
                .map(AuthorisableAct::written);
        Stream<String> proposals = Arrays.stream(GovernanceProposal.Kind.values())
                .map(kind -> kind.name().toLowerCase(Locale.ROOT));
        Stream<String> others = Stream.of("product", "issue", "revoke", "recall", "lift", "evidence", "ownership");
        assertThat(Stream.of(acts, proposals, others).flatMap(all -> all))
                .isNotEmpty()
                .allSatisfy(subject -> {
                    for (Language language : Language.CONSOLE) {
                        assertThat(Texts.in(language).has("subject." + subject))
                                .as("%s in %s", subject, language)
                                .isTrue();
                    }
                });
    }

    @Test
    void aCountIsGrouped() {
        assertThat(Texts.in(Language.ENGLISH).number(98_884)).isEqualTo("98,884");
    }
}
