package com.jitrace.app.organisation.tenancy;

import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** An organisation (brand, distributor, supplier, manufacturer, operator): 32 lower-case hex digits, random. */
public record OrganisationId(String value) {
    private static final int DIGITS = 32;

    public OrganisationId {
        if (!isWellFormed(value)) {
            throw new IllegalArgumentException("an organisation id is 32 hex digits, not: " + value);
        }
    }

    /** Without a regular expression, because each request makes dozens of ids. */
    private static boolean isWellFormed(String value) {
        for (int i = 0; i < value.length(); i++) {
            char digit = value.charAt(i);
            if ((digit < '0' || digit > '9') && (digit < 'a' || digit > 'f')) {
                return false;
            }
        }
        return value.length() == DIGITS;
    }

    /**
     * A new random id.
     *
     * @param random must be a secure source
     */
    public static OrganisationId random(RandomGenerator random) {
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        return new OrganisationId(HexFormat.of().formatHex(bytes));
    }

    /** Name of the organisation's database, and of the only role that can read it (≤ 32 characters, MySQL's limit for roles). */
    String databaseName() {
        return "jt" + value.substring(0, 24);
    }

    @Override
    public String toString() {
        return value;
    }
}
