package com.jitrace.app.goods.media.kind;

import java.nio.file.Path;
import java.util.Optional;

/** Determines the kind of a file from its bytes and checks it completely. The file's name and declared type are ignored. */
public sealed interface FileFormatCheck {
    /** A complete file of this kind. */
    record Whole(MediaKind kind) implements FileFormatCheck {}

    /**
     * Refused.
     *
     * @param kind the probable kind, when it is known
     */
    record Faulty(MediaRefusalReason fault, Optional<MediaKind> kind) implements FileFormatCheck {}

    /** Checks the file; throws only when it cannot be read from the disk, or no memory for it becomes free. */
    static FileFormatCheck of(Path path) {
        try (FileBytes file = FileBytes.of(path)) {
            Optional<MediaKind> kind = kind(file);
            Optional<MediaRefusalReason> fault = kind.map(known -> fault(known, file, path))
                    .orElseGet(() -> Optional.of(MediaRefusalReason.UNKNOWN));
            return fault.<FileFormatCheck>map(wrong -> new Faulty(wrong, kind))
                    .orElseGet(() -> new Whole(kind.orElseThrow()));
        }
    }

    private static Optional<MediaKind> kind(FileBytes file) {
        if (PdfValidator.begins(file)) {
            return Optional.of(MediaKind.PDF);
        } else if (Mp4Validator.begins(file)) {
            return Optional.of(MediaKind.MP4);
        }
        return WebmValidator.begins(file) ? Optional.of(MediaKind.WEBM) : Optional.empty();
    }

    private static Optional<MediaRefusalReason> fault(MediaKind kind, FileBytes file, Path path) {
        if (file.length() > kind.bytesMax()) {
            return Optional.of(MediaRefusalReason.TOO_LARGE);
        }
        return switch (kind) {
            case PDF -> PdfValidator.fault(path, file.length());
            case MP4 -> new Mp4Validator(file).fault();
            case WEBM -> new WebmValidator(file).fault();
            case JPEG -> Optional.of(MediaRefusalReason.UNKNOWN);
        };
    }
}
