package com.jitrace.app.supply.hold;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.stream.Stream;

/** The reasons of holds and notices that no person wrote. They are stored in English, and pages show them in the reader's language. */
public enum StandardHoldReasons {
    SENT_BACK_BEFORE,
    CAME_TWICE,
    SAMPLE_FAILED,
    CRITICAL_FAULT,
    RECALLED,
    HELD,
    SUPPLY_VOIDED,
    REPORTED_RECALLED,
    REPORTED_STOLEN,
    STOP_USING,
    ASK_SUPPLIER;

    public String stored() {
        return in(Texts.in(Language.ENGLISH));
    }

    /** A person's words stay as they are. */
    public static String translated(String stored, Texts reader) {
        return Stream.of(values())
                .filter(one -> one.stored().equals(stored))
                .findFirst()
                .map(one -> one.in(reader))
                .orElse(stored);
    }

    private String in(Texts texts) {
        return texts.say("quality.standard." + name());
    }
}
