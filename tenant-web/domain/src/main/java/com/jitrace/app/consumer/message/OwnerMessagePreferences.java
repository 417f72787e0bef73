package com.jitrace.app.consumer.message;

import java.util.List;
import java.util.Optional;

/**
 * How the owner of an item is told.
 *
 * @param phones the SHA-256 of each push subscription as it was sent, by which a phone recognises its own
 * @param received the brand's newest messages to this owner
 */
public record OwnerMessagePreferences(
        List<String> phones,
        Optional<String> mail,
        boolean mailConfirmed,
        boolean mailAvailable,
        boolean news,
        List<OwnerNewsletter> received) {}
