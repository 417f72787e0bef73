package com.jitrace.app.goods.adoption;

import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.DamagedIdentifierDetector;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.HeadingRowFilter;
import com.jitrace.app.table.IdentifierCellCleaner;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.NonDataRowDetector;
import com.jitrace.app.table.TextEncoding;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Reads a text with one serial in each line, without holding it. Refusals are thrown as {@link AdoptionRefusedException}. */
final class SerialLineReader {
    private static final int LINE_CHARACTERS_MAX = 1_000;
    private static final int BUFFER_CHARACTERS = 16 << 10;
    private static final int HEAD_BYTES = 8;

    /** So many first serials show what is usual in the list. */
    private static final int SAMPLE_LINES = 2_000;

    private static final Pattern COLUMNS = Pattern.compile("[,;\t\"]");

    private final ObjIntConsumer<String> serials;
    private final boolean asWritten;
    private final Map<Integer, String> sample = new LinkedHashMap<>();
    private final StringBuilder line = new StringBuilder();
    private Optional<ObjIntConsumer<String>> judge = Optional.empty();
    private int number = 1;
    private char previous;
    private boolean begun;
    private String header = "";

    /**
     * @param asWritten whether serials that look damaged are meant so
     * @param serials gets each with the number of its line; a header and empty lines are left out
     */
    SerialLineReader(boolean asWritten, ObjIntConsumer<String> serials) {
        this.asWritten = asWritten;
        this.serials = serials;
    }

    void read(InputStream file) throws IOException {
        InputStream bytes = new BufferedInputStream(file);
        bytes.mark(HEAD_BYTES);
        Charset charset = TextEncoding.unicodeOf(bytes.readNBytes(HEAD_BYTES));
        bytes.reset();
        Reader text = new InputStreamReader(bytes, charset);
        char[] buffer = new char[BUFFER_CHARACTERS];
        for (int read = text.read(buffer); read >= 0; read = text.read(buffer)) {
            for (int at = 0; at < read; at++) {
                take(buffer[at]);
            }
        }
        endLine();
        if (judge.isEmpty()) {
            endSample();
        }
    }

    private void take(char next) {
        if (next == '\r' || (next == '\n' && previous != '\r')) {
            endLine();
        } else if (next != '\n' && next != '\uFEFF' && line.append(next).length() > LINE_CHARACTERS_MAX) {
            throw new AdoptionRefusedException(number, "serials.one-column");
        }
        previous = next;
    }

    private void endLine() {
        String text = line.toString().strip();
        if (COLUMNS.matcher(text).find()) {
            throw new AdoptionRefusedException(number, "serials.one-column");
        } else if (NonDataRowDetector.isTotal(text) || (!asWritten && IdentifierCellCleaner.isPlaceholder(text))) {
            throw new AdoptionRefusedException(number, "serials.no-serial", text);
        } else if (!begun && SerialImporter.SERIAL_FIELD.isCalled(text)) {
            header = text;
        } else if (!text.isEmpty() && !text.equals(header)) {
            if (!asWritten && HeadingRowFilter.isHeading(text)) {
                throw new AdoptionRefusedException(number, "serials.no-serial", text);
            }
            add(text);
        }
        begun |= !text.isEmpty();
        line.setLength(0);
        number++;
    }

    private void add(String text) {
        if (judge.isPresent()) {
            judge.get().accept(text, number);
            return;
        }
        sample.put(number, text);
        if (sample.size() == SAMPLE_LINES) {
            endSample();
        }
    }

    private void endSample() {
        UnaryOperator<String> reader = asWritten
                ? IdentifierCellCleaner.readerAsWritten(sample.values().stream())
                : IdentifierCellCleaner.reader(sample.values().stream(), CellValueKind.NEW_IDENTIFIER);
        DamagedIdentifierDetector doubts = new DamagedIdentifierDetector(
                CellValueKind.NEW_IDENTIFIER, () -> sample.values().stream().map(reader));
        ObjIntConsumer<String> judging = (text, at) -> {
            String serial = reader.apply(text);
            Optional<String> doubt = asWritten ? Optional.empty() : doubts.about(serial);
            // SerialListOptions refuses a shortened number, whatever the sender says
            if (doubt.isPresent() && !ImportTable.isShortened(serial)) {
                throw new AdoptionRefusedException(at, doubt.get(), SerialImporter.SERIAL, FieldFault.cut(serial));
            }
            serials.accept(serial, at);
        };
        sample.forEach((at, text) -> judging.accept(text, at));
        judge = Optional.of(judging);
    }
}
