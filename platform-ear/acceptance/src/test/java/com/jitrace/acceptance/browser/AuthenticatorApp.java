package com.jitrace.acceptance.browser;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The codes of an authenticator app (RFC 6238), for a secret of 20 bytes in base 32. */
final class AuthenticatorApp {
    private static final long STEP_MILLIS = 30_000;

    private AuthenticatorApp() {}

    static String code(String secret, int stepsAhead) throws GeneralSecurityException {
        byte[] number = secret.chars()
                .mapToObj(sign -> BigInteger.valueOf(sign < 'A' ? sign - '2' + 26 : sign - 'A'))
                .reduce(BigInteger.ONE, (all, five) -> all.shiftLeft(5).or(five))
                .toByteArray();
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(number, 1, 20, "HmacSHA1"));
        byte[] hash = mac.doFinal(ByteBuffer.allocate(8)
                .putLong(System.currentTimeMillis() / STEP_MILLIS + stepsAhead)
                .array());
        return "%06d".formatted((ByteBuffer.wrap(hash).getInt(hash[19] & 15) & Integer.MAX_VALUE) % 1_000_000);
    }
}
