package com.jitrace.app.table;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;

/** The text of a CSV file, counted while a row is read, because the parser holds each row as a whole with a string for each cell. */
final class RowLengthLimitReader extends FilterReader {
    /** The parser reads some thousand characters ahead, so the limit is that exact. */
    static final int ROW_CHARACTERS_MAX = 1_000_000;

    /** The last column of a spreadsheet. */
    private static final int COLUMNS_MAX = 16_384;

    private final char separator;
    private int characters;
    private int separators;
    private int lineBreaks;

    RowLengthLimitReader(Reader text, char separator) {
        super(text);
        this.separator = separator;
    }

    /** Says that the parser has let go of what it read so far. */
    void nextRow() {
        characters = 0;
        separators = 0;
        lineBreaks = 0;
    }

    @Override
    public int read() throws IOException {
        char[] one = new char[1];
        return read(one, 0, 1) < 0 ? -1 : one[0];
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        if (characters > ROW_CHARACTERS_MAX) {
            throw new IOException("a row has more than " + ROW_CHARACTERS_MAX + " characters");
        }
        int read = super.read(into, offset, length);
        for (int at = offset; at < offset + read; at++) {
            characters++;
            separators += into[at] == separator ? 1 : 0;
            lineBreaks += into[at] == '\n' || into[at] == '\r' ? 1 : 0;
        }
        return read;
    }

    /** Why the parser has stopped in this line. A row goes on after a line break only inside quotation marks. */
    UnreadableTableException fault(int line, ImportTableLimits kind) {
        if (characters <= ROW_CHARACTERS_MAX || lineBreaks > 0) {
            return new UnreadableTableException("table.quote", line);
        }
        return separators > COLUMNS_MAX
                ? new UnreadableTableException("table.too-many-columns", line, kind.columnsMax())
                : new UnreadableTableException("table.long-row", line, ROW_CHARACTERS_MAX);
    }
}
