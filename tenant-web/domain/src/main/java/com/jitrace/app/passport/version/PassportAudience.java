package com.jitrace.app.passport.version;

import com.jitrace.spi.PassportField.Access;

/** The kinds of those who read passports, after Article 77(2) of Regulation (EU) 2023/1542. */
public enum PassportAudience {
    PUBLIC,
    LEGITIMATE_INTEREST,
    AUTHORITY,
    BRAND;

    public boolean reads(Access group) {
        return switch (group) {
            case PUBLIC -> true;
            case RESTRICTED -> this != PUBLIC;
            case AUTHORITIES -> this == AUTHORITY || this == BRAND;
            case LEGITIMATE_INTEREST -> this == LEGITIMATE_INTEREST || this == BRAND;
        };
    }
}
