package com.jitrace.app.goods.media.kind;

import java.util.Map;
import java.util.Optional;

/** Reads a PDF byte by byte, finds its names (ISO 32000-2 §7.3.5, with their #-escapes), and remembers the first forbidden one. */
final class PdfNameScanner {
    /** Names of features that a printable document does not need. They are long enough not to occur by chance in the bytes of a picture. */
    private static final Map<String, MediaRefusalReason> NOT_TAKEN = Map.of(
            "JavaScript", MediaRefusalReason.ACTIVE,
            "Launch", MediaRefusalReason.ACTIVE,
            "SubmitForm", MediaRefusalReason.ACTIVE,
            "ImportData", MediaRefusalReason.ACTIVE,
            "RichMedia", MediaRefusalReason.ACTIVE,
            "EmbeddedFile", MediaRefusalReason.ACTIVE,
            "EmbeddedFiles", MediaRefusalReason.ACTIVE,
            "Encrypt", MediaRefusalReason.LOCKED);

    private static final int NAME_CHARACTERS_MAX = 64;

    private final StringBuilder name = new StringBuilder();
    private boolean inName;
    private boolean objectStream;
    private Optional<MediaRefusalReason> fault = Optional.empty();

    static boolean isWhite(int one) {
        return one == 0 || one == '\t' || one == '\n' || one == '\f' || one == '\r' || one == ' ';
    }

    void read(int one) {
        boolean ends = isWhite(one) || "()<>[]{}/%".indexOf(one) >= 0;
        if (inName && ends) {
            note(unescaped());
        }
        if (ends) {
            inName = one == '/';
            name.setLength(0);
        } else if (inName && name.length() < NAME_CHARACTERS_MAX) {
            name.append((char) one);
        }
    }

    private void note(String found) {
        MediaRefusalReason why = NOT_TAKEN.get(found);
        if (why != null && fault.isEmpty()) {
            fault = Optional.of(why);
        }
        objectStream |= found.equals("ObjStm");
    }

    private String unescaped() {
        if (name.indexOf("#") < 0) {
            return name.toString();
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            int high = digit(i + 1);
            int low = digit(i + 2);
            if (name.charAt(i) == '#' && high >= 0 && low >= 0) {
                plain.append((char) (high << 4 | low));
                i += 2;
            } else {
                plain.append(name.charAt(i));
            }
        }
        return plain.toString();
    }

    private int digit(int at) {
        return at < name.length() ? Character.digit(name.charAt(at), 16) : -1;
    }

    /** Whether the object that is being read is an object stream. */
    boolean isObjectStream() {
        return objectStream;
    }

    void objectRead() {
        objectStream = false;
    }

    Optional<MediaRefusalReason> fault() {
        return fault;
    }
}
