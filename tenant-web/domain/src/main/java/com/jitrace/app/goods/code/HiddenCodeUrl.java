package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.credential.SecretText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the QR code under a seal holds: {@code /h/}, an item's code and its hidden code (docs/spec/codes.md). It has both, because a hidden code alone
 * finds its item only by a search.
 */
public record HiddenCodeUrl(Code code, SecretText hiddenCode) {

    public static final String PATH = "/h/";

    private static final Pattern FORM = Pattern.compile("(?i)/h/([0-9A-Z]{20})([0-9A-Z]{13})");

    public static String of(BaseUrl base, String code, String hiddenCode) {
        return base.value() + PATH + code + hiddenCode;
    }

    /** Finds it in a scanned text or a path. The hidden code is not compared with the item's. */
    public static Optional<HiddenCodeUrl> read(String text) {
        Matcher link = FORM.matcher(text);
        return link.find()
                ? Code.read(link.group(1)).map(code -> new HiddenCodeUrl(code, new SecretText(link.group(2))))
                : Optional.empty();
    }

    /** Empty if the typed text does not have the form of a hidden code. */
    public static Optional<HiddenCodeUrl> ofTyped(String code, String typed) {
        return CodeLookup.looksLikeHiddenCode(typed)
                ? read(PATH + code + CrockfordBase32.tidy(typed))
                : Optional.empty();
    }

    /** The text with each such link cut off behind the item's code, so that it can be stored or shown. */
    public static String withoutHiddenCode(String text) {
        return FORM.matcher(text).replaceAll(PATH + "$1");
    }
}
