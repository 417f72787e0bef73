package com.jitrace.app.organisation.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.SendFailedException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Why a letter did not leave, with the server's answer. */
record MailFault(Kind kind, String answer) {
    enum Kind {
        /** Its recipient or content is refused for good. */
        LETTER,
        /** Further tries may lock the account. */
        LOGIN,
        /** It passes, or an operator can mend it. */
        SERVER
    }

    /** A mailbox or domain that does not exist or is disabled (RFC 3463, RFC 7505), or the usual words for that. */
    private static final Pattern OF_THE_RECIPIENT = Pattern.compile(
            "(?i)^5..[ -]5\\.(1\\.([1236]|10)|2\\.1)\\b|\\b(no such|unknown) (user|mailbox|recipient)\\b|\\b(user|mailbox|recipient) (unknown|not found|(does )?not exist)");

    /** Its size or media (RFC 3463), or a filter that names the content. "Spam" alone is also said of a sender that is too fast. */
    private static final Pattern OF_THE_CONTENT = Pattern.compile(
            "(?i)^5..[ -]5\\.(2\\.3|3\\.4|6\\.\\d+)\\b|\\bmessage (content rejected|looks like spam|too (big|large))|\\bcontent spam|\\bvirus (found|detected)");

    /** Servers use the same codes and words for our own address, and may say so at any step. */
    private static final Pattern OF_THE_SENDER =
            Pattern.compile("(?i)^5..[ -]5\\.1\\.[78]\\b|\\b(sender|from address)\\b");

    /**
     * Blames the letter only where the answer clearly does. Any other refusal may meet all letters alike, which would then all be lost.
     *
     * @param recipient is left out of the answer, because operators read it
     * @param transmitted whether the server has seen the content
     */
    static MailFault of(Exception failure, String recipient, boolean transmitted) {
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        String answer = Objects.requireNonNullElse(cause.getMessage(), cause.toString())
                .strip()
                .replaceAll("(?i)" + Pattern.quote(recipient), "…");
        if (failure instanceof AuthenticationFailedException) {
            return new MailFault(Kind.LOGIN, answer);
        }
        boolean ofRecipient = failure instanceof SendFailedException failed
                && (transmitted || namesRecipient(failed))
                && OF_THE_RECIPIENT.matcher(answer).find();
        boolean ofContent = transmitted && OF_THE_CONTENT.matcher(answer).find();
        boolean forGood = answer.startsWith("5")
                && (ofRecipient || ofContent)
                && !OF_THE_SENDER.matcher(answer).find();
        return new MailFault(forGood ? Kind.LETTER : Kind.SERVER, answer);
    }

    private static boolean namesRecipient(SendFailedException failed) {
        return failed.getInvalidAddresses() != null && failed.getInvalidAddresses().length > 0;
    }
}
