package com.jitrace.app.goods.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class MovementWorkbookTest {
    private static String text(String cell) {
        return "<c t=\"inlineStr\"><is><t>" + cell + "</t></is></c>";
    }

    @Test
    void aWorkbookIsReadAsItIsShownWithItsTimesAndWithoutEmptyRows() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry("xl/worksheets/sheet1.xml"));
            zip.write(("<worksheet><sheetData><row>" + text("Code") + text("Time") + text("City") + "</row><row/><row>"
                            + text("A, B") + "<c><v>46023.75</v></c></row></sheetData></worksheet>")
                    .getBytes(StandardCharsets.UTF_8));
        }
        assertThat(MovementWorkbook.read(file.toByteArray()).orElseThrow().rows())
                .containsExactly(List.of("A, B", "2026-01-01T18:00:00Z", ""));
    }
}
