package com.jitrace.app.passport.reading;

import com.jitrace.app.passport.version.Passport;

/** The answer to a visitor who asks for a passport. */
public sealed interface PassportReadResult {
    record Shown(Passport passport) implements PassportReadResult {}

    /** The key is unknown, has ended, or is for other goods. */
    record KeyRefused(Passport publicShare) implements PassportReadResult {}

    /** No brand issued the code: the caller counts it as a guess. */
    record UnknownCode(String code) implements PassportReadResult {}

    record NoPassport() implements PassportReadResult {}
}
