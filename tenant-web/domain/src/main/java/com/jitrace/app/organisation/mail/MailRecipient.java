package com.jitrace.app.organisation.mail;

import com.jitrace.app.text.Language;
import java.util.Optional;
import java.util.regex.Pattern;

/** A mail address with the language of its reader. */
public record MailRecipient(String address, Language language) {
    private static final int ADDRESS_CHARACTERS_MAX = 254;
    private static final Pattern ADDRESS =
            Pattern.compile("[\\w'+=&#-]+(\\.[\\w'+=&#-]+)*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)+");

    public MailRecipient {
        if (!isAddress(address)) {
            throw new IllegalArgumentException("not a mail address: " + address);
        }
    }

    /** Empty when the text is not exactly one address. */
    public static Optional<MailRecipient> read(String typed, Language language) {
        return Optional.of(typed.strip())
                .filter(MailRecipient::isAddress)
                .map(address -> new MailRecipient(address, language));
    }

    private static boolean isAddress(String text) {
        return text.length() <= ADDRESS_CHARACTERS_MAX && ADDRESS.matcher(text).matches();
    }
}
