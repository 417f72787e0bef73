package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.LabelText;
import java.util.Optional;

/** Reads a scanned text: a link, a GS1 element string in the form of scanners or of printed labels, or the code itself. */
sealed interface ScannedText {
    /** There was no code. */
    record Nothing() implements ScannedText {}

    /** The text is no valid code. */
    record Mistyped() implements ScannedText {}

    record Read(Code code) implements ScannedText {}

    /** The SSCC in the scanned text, or the text itself. */
    static String label(String seen) {
        String sscc = LabelText.of(seen).sscc();
        return sscc.isEmpty() ? seen.strip() : sscc;
    }

    static ScannedText of(String seen) {
        String text = seen.strip();
        if (text.isEmpty()) {
            return new Nothing();
        }
        return LabelText.code(text).<ScannedText>map(Read::new).orElseGet(Mistyped::new);
    }

    /** The code, if one was read. */
    default Optional<Code> found() {
        return this instanceof Read read ? Optional.of(read.code()) : Optional.empty();
    }
}
