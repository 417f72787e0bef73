package com.jitrace.app.governance.ownkey;

import com.jitrace.chain.signing.PublicKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/** Checks keys and signatures as people send them, in base64. */
final class SignatureVerifier {
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=");
    private static final Pattern SIGNATURE = Pattern.compile("[A-Za-z0-9+/]{85}[AQgw]==");

    private SignatureVerifier() {}

    static boolean isKey(String key) {
        return KEY.matcher(key).matches() && PublicKey.ofBase64(key).isPresent();
    }

    static boolean verify(String key, String message, String signature) {
        return SIGNATURE.matcher(signature).matches()
                && PublicKey.ofBase64(key)
                        .filter(valid -> valid.verifies(
                                message.getBytes(StandardCharsets.UTF_8),
                                Base64.getDecoder().decode(signature)))
                        .isPresent();
    }
}
