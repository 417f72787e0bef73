package com.jitrace.chain.proof;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LooseJsonReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"3.9", "-0.25", "1E+3", "2.5e-7", "null", "123456789012345678"})
    void onlyAnAnswerMayHaveAValueThatTheChainHasNoTypeFor(String value) {
        byte[] json = withMass(value);

        assertThat(LooseJsonReader.readAnswer(json))
                .isEqualTo(CanonicalJson.EMPTY.with("mass", CanonicalJson.EMPTY).with("height", 17));
        assertThatThrownBy(() -> LooseJsonReader.read(json)).isInstanceOf(MalformedStatementException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.", ".9", "03.9", "1e", "nul", "3.9.1"})
    void anAnswerMustStillBeJson(String value) {
        assertThatThrownBy(() -> LooseJsonReader.readAnswer(withMass(value)))
                .isInstanceOf(MalformedStatementException.class);
    }

    private static byte[] withMass(String value) {
        return ("{\"mass\": " + value + " ,\"height\":17}").getBytes(UTF_8);
    }
}
