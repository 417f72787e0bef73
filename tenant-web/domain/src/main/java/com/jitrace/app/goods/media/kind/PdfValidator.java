package com.jitrace.app.goods.media.kind;

import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Checks a PDF document (ISO 32000-2): its header, the place of its cross-reference table (§7.5.5), that nothing follows its last end-of-file
 * marker, and the names of its active features, in the file itself and in its compressed object streams (§7.5.7). Documents that are encrypted or
 * compressed in another way cannot be checked and are refused.
 */
final class PdfValidator {
    private static final String HEADER = "%PDF-";
    private static final String END = "%%EOF";
    private static final String TABLE_AT = "startxref";
    private static final String STREAM = "stream";
    private static final int WHITE_BYTES_MAX = 1_024;
    private static final int DIGITS_MAX = 10;
    private static final long INFLATED_BYTES_MAX = 64L << 20;
    private static final int CHUNK_BYTES = 8 << 10;

    private final FileBytes file;
    private final PdfNameScanner names = new PdfNameScanner();
    private long inflated;

    PdfValidator(FileBytes file) {
        this.file = file;
    }

    static boolean begins(FileBytes file) {
        return file.word(0, HEADER.length()).equals(HEADER)
                && (file.at(HEADER.length()) == '1' || file.at(HEADER.length()) == '2')
                && file.at(HEADER.length() + 1) == '.';
    }

    Optional<MediaRefusalReason> fault() {
        long end = white(file.length() - 1);
        if (!word(end, END).equals(END) || file.length() - end > WHITE_BYTES_MAX) {
            return Optional.of(hasEnded() ? MediaRefusalReason.TRAILING : MediaRefusalReason.CUT_OFF);
        } else if (!isTableWhereItSays(end - END.length())) {
            // a linearized document also has a marker near its beginning, without a cross-reference table before it
            return Optional.of(MediaRefusalReason.CUT_OFF);
        }
        return read();
    }

    /** Whether a complete document ends somewhere before the end of the file. */
    private boolean hasEnded() {
        for (long place = file.length() - END.length(); place > HEADER.length(); place--) {
            if (file.at(place) == '%' && file.word(place, END.length()).equals(END)) {
                return isTableWhereItSays(place - 1);
            }
        }
        return false;
    }

    /** The last place at or before this one that is not white space. */
    private long white(long place) {
        long at = place;
        while (at >= 0 && PdfNameScanner.isWhite(file.at(at))) {
            at--;
        }
        return at;
    }

    /** The word that ends at this place. */
    private String word(long end, String like) {
        return file.word(end - like.length() + 1, like.length());
    }

    /** Checks the place of the cross-reference table, which precedes the end marker: a table or a cross-reference stream must be there. */
    private boolean isTableWhereItSays(long before) {
        long last = white(before);
        long first = last;
        while (file.at(first) >= '0' && file.at(first) <= '9' && last - first < DIGITS_MAX) {
            first--;
        }
        String digits = file.word(first + 1, (int) (last - first));
        if (digits.isEmpty() || !word(white(first), TABLE_AT).equals(TABLE_AT)) {
            return false;
        }
        long table = Long.parseLong(digits);
        while (table < first && PdfNameScanner.isWhite(file.at(table))) {
            table++;
        }
        if (table >= first) {
            return false;
        }
        boolean stream = file.word(table, (int) Math.min(24, first - table)).matches("(?s)[0-9]+\\s+[0-9]+\\s+obj.*");
        return file.word(table, 4).equals("xref") || stream;
    }

    /** Reads the whole file; object streams are read where they occur. */
    private Optional<MediaRefusalReason> read() {
        Optional<MediaRefusalReason> unreadable = Optional.empty();
        for (long place = 0; place < file.length() && names.fault().isEmpty(); place++) {
            int one = file.at(place);
            names.read(one);
            if (one == 'm' && names.isObjectStream() && isDataBehind(place)) {
                Optional<MediaRefusalReason> fault = inflate(dataAfter(place));
                if (fault.isPresent() && fault.get() != MediaRefusalReason.DAMAGED) {
                    return fault;
                }
                unreadable = fault.isPresent() ? fault : unreadable;
                names.objectRead();
            } else if (one == 'j' && word(place, "endobj").equals("endobj")) {
                names.objectRead();
            }
        }
        // the entry for encryption comes last in a document, and is the better reason why a stream could not be read
        return names.fault().isPresent() ? names.fault() : unreadable;
    }

    private boolean isDataBehind(long place) {
        return word(place, STREAM).equals(STREAM)
                && !word(place, "endstream").equals("endstream")
                && (file.at(place + 1) == '\r' || file.at(place + 1) == '\n');
    }

    private long dataAfter(long place) {
        return file.at(place + 1) == '\r' && file.at(place + 2) == '\n' ? place + 3 : place + 2;
    }

    private Optional<MediaRefusalReason> inflate(long from) {
        Inflater inflater = new Inflater();
        byte[] in = new byte[CHUNK_BYTES];
        byte[] out = new byte[CHUNK_BYTES];
        long place = from;
        PdfNameScanner inside = new PdfNameScanner();
        try {
            while (!inflater.finished() && inside.fault().isEmpty()) {
                int count = inflater.inflate(out);
                for (int i = 0; i < count; i++) {
                    inside.read(out[i] & 0xFF);
                }
                inflated += count;
                if (inflated > INFLATED_BYTES_MAX || inflater.needsDictionary()) {
                    return Optional.of(MediaRefusalReason.DAMAGED);
                }
                if (count == 0 && inflater.needsInput()) {
                    int given = 0;
                    while (given < in.length && place < file.length()) {
                        in[given++] = (byte) file.at(place++);
                    }
                    if (given == 0) {
                        return Optional.of(MediaRefusalReason.DAMAGED);
                    }
                    inflater.setInput(in, 0, given);
                }
            }
            inside.read(' ');
            return inside.fault();
        } catch (DataFormatException otherwisePacked) {
            return Optional.of(MediaRefusalReason.DAMAGED);
        } finally {
            inflater.end();
        }
    }
}
