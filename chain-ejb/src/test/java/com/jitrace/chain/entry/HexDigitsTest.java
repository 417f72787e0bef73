package com.jitrace.chain.entry;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.merkle.Hash;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The checks of hex digits work by arithmetic, so each character is tried. */
class HexDigitsTest {
    private static String accepted(Predicate<String> check) {
        return IntStream.rangeClosed(0, Character.MAX_VALUE)
                .mapToObj(c -> String.valueOf((char) c))
                .filter(c -> check.test("0".repeat(c.charAt(0) % 64) + c + "f".repeat(63 - c.charAt(0) % 64)))
                .collect(Collectors.joining());
    }

    private static boolean hasTheForm(String text) {
        try {
            return ValueFormatChecks.hash(text).equals(text);
        } catch (MalformedStatementException e) {
            return false;
        }
    }

    @Test
    void sixteenCharactersAreDigits() {
        assertThat(accepted(Hash::isHex)).isEqualTo("0123456789abcdef");
        assertThat(accepted(HexDigitsTest::hasTheForm)).isEqualTo("0123456789abcdef");
    }

    @Test
    void anotherLengthIsNoHash() {
        for (int length : new int[] {0, 63, 65}) {
            assertThat(Hash.isHex("a".repeat(length))).isFalse();
            assertThat(hasTheForm("a".repeat(length))).isFalse();
        }
    }

    @Test
    void hashesAreWrittenAndReadAsTheJdkDoesIt() {
        Random random = new Random(26);
        byte[] bytes = new byte[Hash.BYTES];
        for (int i = 0; i < 100; i++) {
            random.nextBytes(bytes);
            assertThat(Hash.of(bytes).hex()).isEqualTo(HexFormat.of().formatHex(bytes));
            assertThat(Hash.hex(HexFormat.of().formatHex(bytes)).bytes()).isEqualTo(bytes);
        }
    }
}
