package com.jitrace.app.passport.subject;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.ScannedLabelText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names a model, a lot or an item; what it does not name is "".
 *
 * @param gtin 14 digits; may be "" beside a code
 */
public record ProductIdentifier(String gtin, String lot, String code) {
    public static final String PAGES = "/passport";

    private static final int TYPED_CHARACTERS_MAX = 600;
    private static final Pattern LINK =
            Pattern.compile("(?:.*?/)?01/([0-9]{8,14})(?:/22/[^/]+)?(?:/10/([^/?#]+))?(?:/21/([^/?#]+))?/?(?:[?#].*)?");

    /** Reads a GS1 Digital Link or a passport's address on any host, a GTIN, or a code as scanners give it. */
    public static Optional<ProductIdentifier> read(String typed) {
        if (typed.length() > TYPED_CHARACTERS_MAX) {
            return Optional.empty();
        }
        Matcher link = LINK.matcher(typed.strip());
        if (!link.matches()) {
            return of(typed, "", "").or(() -> of("", "", typed));
        }
        try {
            return of(link.group(1), decoded(link.group(2)), decoded(link.group(3)));
        } catch (IllegalArgumentException badEscape) {
            return Optional.empty();
        }
    }

    /** From the cells of a row; beside a code the lot does not count. */
    public static Optional<ProductIdentifier> of(String gtin, String lot, String code) {
        Optional<String> digits = gtin.isBlank() && !code.isBlank()
                ? Optional.of("")
                : Gtin.read(gtin).map(Gtin::value);
        return digits.flatMap(model -> code.isBlank()
                ? Optional.of(new ProductIdentifier(model, lot.strip(), ""))
                : ScannedLabelText.code(code).map(read -> new ProductIdentifier(model, "", read.value())));
    }

    private static String decoded(@Nullable String segment) {
        return segment == null ? "" : URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    public PassportGranularity granularity() {
        return !code.isEmpty()
                ? PassportGranularity.ITEM
                : lot.isEmpty() ? PassportGranularity.MODEL : PassportGranularity.BATCH;
    }

    /** The path of its GS1 Digital Link. */
    public String path() {
        return switch (granularity()) {
            case MODEL -> "/01/" + gtin;
            case BATCH ->
                "/01/" + gtin + "/10/"
                        + URLEncoder.encode(lot, StandardCharsets.UTF_8).replace("+", "%20");
            case ITEM -> gtin.isEmpty() ? code : "/01/" + gtin + "/21/" + code;
        };
    }

    /** The path of its passport's page. */
    public String page() {
        return PAGES + path();
    }
}
