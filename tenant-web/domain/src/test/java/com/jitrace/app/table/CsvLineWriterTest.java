package com.jitrace.app.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CsvLineWriterTest {
    private static final ImportTableLimits KIND =
            new ImportTableLimits(1 << 20, 100, 10, Set.of("code", "words")::contains, cell -> false);
    private static final String CHARACTERS = "a1 ,;\t\r\n\"'=+-@";

    @Test
    void aFormulaAfterASemicolonStaysText() {
        assertThat(CsvLineWriter.of(List.of("=1", "a;=1+1", "b\n- c", "d; -e")))
                .isEqualTo("'=1,a;'=1+1,\"b\n'- c\",d; -e\r\n");
    }

    @Test
    void noPieceOfALineBeginsAFormulaWhereverItIsSplit() {
        texts().forEach(text -> assertThat(CsvLineWriter.of(List.of(text, text)).split("[,;\t\r\n]", -1))
                .as(text)
                .noneMatch(piece -> piece.matches("\"{0,2}[=+\\-@].*")));
    }

    @Test
    void aNegativeNumberStaysANumberUnlessItWouldMakeAFormulaOfTheLine() {
        assertThat(CsvLineWriter.withNumbers(List.of("-5", "1+A1", "-2.5"))).isEqualTo("'-5,1+A1,-2.5\r\n");
        assertThat(CsvLineWriter.withNumbers(List.of("-5"))).isEqualTo("-5\r\n");
    }

    @Test
    void aTextIsImportedAsItWasBeforeItsExport() throws UnreadableTableException {
        for (String text : texts().map(inner -> "x" + inner + "x").toList()) {
            String file = CsvLineWriter.of(List.of("code", "words")) + CsvLineWriter.of(List.of("K1", text));

            assertThat(KIND.read(file.getBytes(StandardCharsets.UTF_8), "").rows())
                    .containsExactly(List.of("K1", text));
        }
    }

    private static Stream<String> texts() {
        Random random = new Random(9);
        return Stream.generate(() -> IntStream.range(0, random.nextInt(7))
                        .mapToObj(any -> String.valueOf(CHARACTERS.charAt(random.nextInt(CHARACTERS.length()))))
                        .collect(Collectors.joining()))
                .limit(2_000);
    }
}
