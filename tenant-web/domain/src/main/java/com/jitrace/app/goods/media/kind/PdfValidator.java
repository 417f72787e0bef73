package com.jitrace.app.goods.media.kind;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;

/** Opens a PDF document with PDFBox, as a viewer would without a password, and refuses it if it has no page or has {@link PdfActiveContent}. */
final class PdfValidator {
    /** Viewers accept so many bytes before the header and after the end marker; web portals put them there. */
    private static final int MARGIN_BYTES_MAX = 1_024;

    /** Only text may come first, so that a ZIP file or a picture with a document inside is not taken for one. */
    private static final Pattern HEADER = Pattern.compile("[^\\x00-\\x08]*%PDF-[12]\\.");

    private static final String END_MARKER = "%%EOF";

    /** Most documents are read in a first attempt, with so little memory that they never wait for it. */
    private static final Duration FIRST_TIME_MAX = Duration.ofSeconds(2);

    private static final Duration SECOND_TIME_MAX = Duration.ofSeconds(10);
    private static final long HEAP_BYTES_MAX = Math.clamp(ReadMemoryBudget.bytes(), 32L << 20, 256L << 20);

    private PdfValidator() {}

    static boolean begins(FileBytes file) {
        return HEADER.matcher(file.word(0, (int) Math.min(file.length(), MARGIN_BYTES_MAX)))
                .lookingAt();
    }

    /** Call it outside transactions: a large document waits for memory, and throws {@link com.jitrace.app.limit.NoFreeSlotException}. */
    static Optional<MediaRefusalReason> fault(Path file, long fileBytes) {
        Optional<MediaRefusalReason> fault =
                faultWithin(new PdfReadBudget(ReadMemoryBudget.SMALL_BYTES_MAX, FIRST_TIME_MAX), file, fileBytes);
        if (fault.equals(Optional.of(MediaRefusalReason.TOO_COMPLEX))) {
            try (MemoryWorkSlots.Slot memory = ReadMemoryBudget.reserve(HEAP_BYTES_MAX)) {
                return faultWithin(new PdfReadBudget(HEAP_BYTES_MAX, SECOND_TIME_MAX), file, fileBytes);
            }
        }
        return fault;
    }

    private static Optional<MediaRefusalReason> faultWithin(PdfReadBudget budget, Path file, long fileBytes) {
        try (budget) {
            budget.checkRoomFor(2 * fileBytes);
            byte[] bytes = Files.readAllBytes(file);
            return faultAtEnd(new String(bytes, StandardCharsets.ISO_8859_1)).or(() -> faultInside(bytes, budget));
        } catch (PdfReadBudget.ExceededException tooMuch) {
            return Optional.of(MediaRefusalReason.TOO_COMPLEX);
        } catch (IOException e) {
            throw new UncheckedIOException("the file cannot be read: " + file, e);
        }
    }

    /** PDFBox opens what is left of a document that was cut off, and does not tell that pages are missing. */
    private static Optional<MediaRefusalReason> faultAtEnd(String file) {
        int marker = file.lastIndexOf(END_MARKER);
        // a linearized or amended document has earlier end markers, which further objects follow
        if (marker < 0 || file.indexOf(" 0 obj", marker) >= 0) {
            return Optional.of(MediaRefusalReason.CUT_OFF);
        }
        return Optional.of(MediaRefusalReason.TRAILING)
                .filter(any -> file.substring(marker).trim().length() > MARGIN_BYTES_MAX);
    }

    private static Optional<MediaRefusalReason> faultInside(byte[] file, PdfReadBudget budget) {
        try {
            BoundedPdfParser parser = new BoundedPdfParser(file, budget);
            try (PDDocument document = parser.parse()) {
                if (parser.hasObject(PdfActiveContent::isIn)) {
                    return Optional.of(MediaRefusalReason.ACTIVE);
                }
                return document.getNumberOfPages() > 0 ? Optional.empty() : Optional.of(MediaRefusalReason.DAMAGED);
            }
        } catch (InvalidPasswordException needsPassword) {
            return Optional.of(MediaRefusalReason.LOCKED);
        } catch (PdfReadBudget.ExceededException tooMuch) {
            throw tooMuch;
        } catch (IOException | RuntimeException | StackOverflowError damaged) {
            // PDFBox reports damage by exceptions of many kinds, and follows chains of references by recursion
            return Optional.of(MediaRefusalReason.DAMAGED);
        }
    }
}
