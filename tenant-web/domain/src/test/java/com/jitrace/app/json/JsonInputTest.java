package com.jitrace.app.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.limit.ReadMemoryBudget;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonInputTest {
    @Test
    void whatIsAtALimitIsRead() {
        for (String json : new String[] {
            nested(JsonInput.DEPTH_MAX), list(JsonInput.VALUES_MAX - 1), text(JsonInput.TEXT_BYTES_MAX - 4), "[\"葡萄\"]"
        }) {
            JsonValue read = of(json).bind(in -> JsonFactory.reader(in).readValue());

            assertThat(read.toString().equals(json)).isTrue();
        }
    }

    @Test
    void whatIsBeyondALimitIsRefusedWithIt() {
        assertRefused(nested(JsonInput.DEPTH_MAX + 1), "64 levels");
        assertRefused(nested(1_500), "64 levels");
        assertRefused(list(JsonInput.VALUES_MAX), "250000 values");
        assertRefused(text(9_000_000), "2097152 bytes");
        assertRefused("[" + "9".repeat(2_000) + "]", "1000 digits");
        assertRefused("[1e999999999]", "1000 digits");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{\"secret\":}", "[secret]", "[1e9999999999]", "[\"\\usecret\"]", "\u0000"})
    void whatIsNoJsonIsRefusedWithoutQuotingIt(String json) {
        assertThatThrownBy(() -> of(json))
                .isInstanceOf(UnreadableJsonException.class)
                .hasMessageStartingWith("This is not valid JSON")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aLargeTreeIsBuiltInReservedMemory() {

        int during = of(list(200_000)).bind(in -> ReadMemoryBudget.SLOTS.taken());

        assertThat(during).isGreaterThan(40);
    }

    private static void assertRefused(String json, String limit) {
        assertThatThrownBy(() -> of(json))
                .isInstanceOf(UnreadableJsonException.class)
                .hasMessageContaining(limit);
    }

    private static JsonInput of(String json) {
        return JsonInput.of(json.getBytes(StandardCharsets.UTF_8));
    }

    private static String nested(int depth) {
        return "[".repeat(depth) + "]".repeat(depth);
    }

    private static String list(int values) {
        return "[" + "0,".repeat(values - 1) + "0]";
    }

    private static String text(int characters) {
        return "[\"" + "x".repeat(characters) + "\"]";
    }
}
