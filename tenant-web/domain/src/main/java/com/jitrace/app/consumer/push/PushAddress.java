package com.jitrace.app.consumer.push;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A browser's push subscription.
 *
 * @param publicKey its {@code p256dh}: an uncompressed point of P-256, in base64url
 * @param authSecret its {@code auth}: 16 bytes, in base64url
 */
public record PushAddress(URI endpoint, String publicKey, String authSecret) {
    private static final Pattern WRITTEN = Pattern.compile("(https?://[!-~]+) (B[\\w-]{86})=? ([\\w-]{22})={0,2}");

    /** Reads the three values, separated by spaces; empty if one is malformed. */
    public static Optional<PushAddress> read(String written) {
        Matcher parts = WRITTEN.matcher(written);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            PushEncryption.point(parts.group(2));
            return Optional.of(new PushAddress(URI.create(parts.group(1)), parts.group(2), parts.group(3)));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** As RFC 6454 writes it, without the default port. */
    String origin() {
        boolean usualPort = endpoint.getPort() < 0
                || endpoint.getPort() == (endpoint.getScheme().equals("https") ? 443 : 80);
        return endpoint.getScheme() + "://" + endpoint.getHost().toLowerCase(Locale.ROOT)
                + (usualPort ? "" : ":" + endpoint.getPort());
    }

    /** The rest is secret. */
    @Override
    public String toString() {
        return origin();
    }
}
