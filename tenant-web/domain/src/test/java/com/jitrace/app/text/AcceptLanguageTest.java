package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptLanguageTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zh-CN,zh_CN;q=0.9,en;q=0.8      | zh-cn
            en;q=0.5,,@@,fr;q=abc           | fr
            de-CH-1996,en;q=0.1             | de-ch
            de-DE-u-mu-celsius              | de-de
            en;q=0,5,es-419;q=0,9           | es-419
            en;q=0,pt_BR.UTF-8; Q = .7      | pt-br
            """)
    void whatCanBeReadCounts(String header, String best) {
        assertThat(Language.acceptedTags(header).findFirst()).contains(best);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zh-CN,zh;q=0.8,zh-TW;q=0.6 | 礼盒     | ''
            zh-CN,zh;q=0.8,zh-TW;q=0.6 | Gift box | zh-TW
            zh-TW,zh;q=0.8             | 礼盒     | zh-TW
            en,zh;q=0.8                | 礼盒     | en
            """)
    void aChineseOriginalComesBeforeWhatTheReaderWantsLess(String header, String original, String picked) {
        assertThat(Texts.forConsumer(Optional.empty(), Optional.of(header))
                        .pick(Set.of("zh-TW", "en"), original)
                        .orElse(""))
                .isEqualTo(picked);
    }
}
