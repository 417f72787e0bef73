package com.jitrace.app.goods.media.kind;

import java.nio.file.Path;
import java.util.Optional;

/** Determines the kind of a file from its bytes and checks it completely. The file's name and declared type are ignored. */
public sealed interface Examination {
    /** A complete file of this kind. */
    record Whole(Kind kind) implements Examination {}

    /**
     * Refused.
     *
     * @param kind the probable kind, when it is known
     */
    record Faulty(Fault fault, Optional<Kind> kind) implements Examination {}

    /** Checks the file; throws only when it cannot be read from the disk. */
    static Examination of(Path path) {
        try (Bytes file = Bytes.of(path)) {
            Optional<Kind> kind = kind(file);
            Optional<Fault> fault = kind.map(known -> fault(known, file)).orElseGet(() -> Optional.of(Fault.UNKNOWN));
            return fault.<Examination>map(wrong -> new Faulty(wrong, kind))
                    .orElseGet(() -> new Whole(kind.orElseThrow()));
        }
    }

    private static Optional<Kind> kind(Bytes file) {
        if (PdfFile.begins(file)) {
            return Optional.of(Kind.PDF);
        } else if (Mp4File.begins(file)) {
            return Optional.of(Kind.MP4);
        }
        return WebmFile.begins(file) ? Optional.of(Kind.WEBM) : Optional.empty();
    }

    private static Optional<Fault> fault(Kind kind, Bytes file) {
        if (file.length() > kind.bytesMax()) {
            return Optional.of(Fault.TOO_LARGE);
        }
        return switch (kind) {
            case PDF -> new PdfFile(file).fault();
            case MP4 -> new Mp4File(file).fault();
            case WEBM -> new WebmFile(file).fault();
            case JPEG -> Optional.of(Fault.UNKNOWN);
        };
    }
}
