package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import java.util.Locale;
import java.util.Optional;

/** Reads a scanned text: a link, a GS1 element string in the form of scanners or of printed labels, or the code itself. */
sealed interface GateScanText {
    /** There was no code. */
    record Nothing() implements GateScanText {}

    /** The text is no valid code. */
    record Mistyped() implements GateScanText {}

    record Read(Code code) implements GateScanText {}

    /** The SSCC in the scanned text, or the text itself. */
    static String label(String seen) {
        String sscc = ScannedLabelText.of(seen).sscc();
        return sscc.isEmpty() ? seen.strip() : sscc;
    }

    /** Whether a text that is no code could be a supplier's mark. One with the length of a code is more likely mistyped. */
    static boolean mayBeMark(String seen) {
        return !ScannedLabelText.of(seen).serial().matches("[0-9A-Za-z]{" + Code.LENGTH + "}")
                && ScannedLabelText.printed(seen)
                        .filter(mark -> !mark.hasGtin() && mark.number().isPresent())
                        .isPresent();
    }

    /** Present for a text whose letters are all small, as people type a serial. */
    static Optional<String> inCapitals(String seen) {
        return Optional.of(seen.toUpperCase(Locale.ROOT))
                .filter(capitals -> !capitals.equals(seen) && seen.equals(seen.toLowerCase(Locale.ROOT)));
    }

    static GateScanText of(String seen) {
        String text = seen.strip();
        if (text.isEmpty()) {
            return new Nothing();
        }
        return ScannedLabelText.code(text).<GateScanText>map(Read::new).orElseGet(Mistyped::new);
    }

    /** The code, if one was read. */
    default Optional<Code> found() {
        return this instanceof Read read ? Optional.of(read.code()) : Optional.empty();
    }
}
