package com.jitrace.app.web.console.file;

import java.util.List;

/**
 * What the page shows of a checked file, in the reader's language. A job stores it as JSON for a large file.
 *
 * @param encodings the code pages to choose from, with the present one first; empty for a file in Unicode and for a workbook
 * @param changes the rows of one page
 */
public record ImportPreview(
        String summary,
        List<String> notes,
        List<Choice> encodings,
        List<ColumnLine> columns,
        List<FaultLine> faults,
        List<ChangeLine> changes,
        int rows,
        int rowsToRecord,
        boolean good,
        boolean encodingUnsure,
        boolean canLeaveOut) {
    static final ImportPreview NONE =
            new ImportPreview("", List.of(), List.of(), List.of(), List.of(), List.of(), 0, 0, false, false, false);

    public record Choice(String value, String label) {}

    /** @param meanings the present one first */
    public record ColumnLine(int index, String name, String sample, List<Choice> meanings) {}

    /**
     * @param line 0 for the whole file
     * @param input the name of the input for its correction, or ""
     * @param certain the only value that can be meant, or ""
     */
    public record FaultLine(
            int line, String column, String value, String advice, String input, String certain, String suggestion) {}

    public record ChangeLine(int line, String subject, String effect, List<ValueLine> values) {}

    /** @param before "" if the field had no value */
    public record ValueLine(String label, String after, String before) {}
}
