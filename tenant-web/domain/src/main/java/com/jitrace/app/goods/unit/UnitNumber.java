package com.jitrace.app.goods.unit;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The number on the label of a case or pallet: an SSCC, or one of the brand's own like X2612010001. */
public record UnitNumber(String value) {
    /** Shorter than an SSCC or a code, so that a mistyped one of those is never taken for a new number. */
    private static final Pattern OWN = Pattern.compile("(?=.*[0-9])(?![0-9]{16,})[A-Z0-9][A-Z0-9_-]{5,16}");

    public UnitNumber {
        if (Sscc.read(value).isEmpty() && !isOwn(value)) {
            throw new IllegalArgumentException("not the number of a case or pallet: " + value);
        }
    }

    public static UnitNumber of(Sscc sscc) {
        return new UnitNumber(sscc.value());
    }

    /** Reads typed or scanned text. The case of letters does not count. */
    public static Optional<UnitNumber> read(String typed) {
        return Sscc.read(typed)
                .map(UnitNumber::of)
                .or(() -> Optional.of(typed).filter(UnitNumber::isOwn).map(own -> new UnitNumber(plain(own))));
    }

    /** Whether it has the form of an own number. An item's adopted serial can have it too. */
    public static boolean isOwn(String typed) {
        return OWN.matcher(plain(typed)).matches();
    }

    private static String plain(String typed) {
        return typed.strip().toUpperCase(Locale.ROOT);
    }
}
