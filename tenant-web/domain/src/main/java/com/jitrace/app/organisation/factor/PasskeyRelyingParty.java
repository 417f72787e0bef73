package com.jitrace.app.organisation.factor;

import java.net.URI;
import java.util.Locale;

/**
 * The site to which browsers bind passkeys (the relying party of WebAuthn).
 *
 * @param origin scheme, name and port
 */
public record PasskeyRelyingParty(String name, String origin) {
    /** Browsers make no passkey for an address in digits, so this machine is called by its name. */
    public static PasskeyRelyingParty of(String baseUrl) {
        String origin = baseUrl.toLowerCase(Locale.ROOT).replace("//127.0.0.1", "//localhost");
        return new PasskeyRelyingParty(URI.create(origin).getHost(), origin);
    }
}
