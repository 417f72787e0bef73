package com.jitrace.app.consumer.tap;

import com.jitrace.app.goods.nfc.NfcTagKeys;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Carries the result of a tap in the address of the page, so that a reload, another language or a place need neither a cookie nor the tap's own
 * link, which works once.
 */
final class NfcTapReceipt {
    static final Duration VALID = Duration.ofMinutes(15);

    private static final Pattern FORM =
            Pattern.compile("(([A-Z_]{1,20})\\.([0-9]{1,8})\\.([0-9]{1,15}))\\.([0-9a-f]{32})");

    private NfcTapReceipt() {}

    static String of(TagTapStatus tap, NfcTagKeys keys, String userAgent, long now) {
        String content = tap.result() + "." + tap.counter() + "." + (now + VALID.toMillis());
        return content + "." + keys.seal(content + " " + userAgent);
    }

    /** A receipt that is old, changed, or of another item or browser says nothing about the tag. */
    static TagTapStatus read(String receipt, NfcTagKeys keys, String userAgent, long now) {
        Matcher parts = FORM.matcher(receipt);
        boolean holds = parts.matches()
                && now < Long.parseLong(parts.group(4))
                && MessageDigest.isEqual(
                        HexFormat.of().parseHex(parts.group(5)),
                        HexFormat.of().parseHex(keys.seal(parts.group(1) + " " + userAgent)));
        return holds
                ? new TagTapStatus(TagTapStatus.Result.valueOf(parts.group(2)), Integer.parseInt(parts.group(3)))
                : new TagTapStatus(TagTapStatus.Result.EARLIER, 0);
    }
}
