package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.RefusalReason;
import org.junit.jupiter.api.Test;

class RefusalWordsTest {
    @Test
    void everyReasonOfTheChainReadsAsASentenceThatSaysWhatToDo() {
        for (Language language : Language.CONSOLE) {
            for (RefusalReason reason : RefusalReason.values()) {
                assertThat(Texts.in(language).say("refusal." + reason))
                        .as("%s in %s", reason, language)
                        .doesNotContain("refusal.")
                        .matches(".+[.。]");
            }
        }
    }
}
