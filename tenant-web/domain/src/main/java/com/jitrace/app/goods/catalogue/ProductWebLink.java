package com.jitrace.app.goods.catalogue;

import com.jitrace.chain.entry.CanonicalJson;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An additional link that a brand gives to its product.
 *
 * @param type one of {@link #TYPES}: a link type of the GS1 Web vocabulary without its prefix
 * @param language of the target: IETF BCP 47, like "en" or "zh-CN"
 * @param title up to 120 characters
 * @param address https, up to 300 characters
 */
public record ProductWebLink(String type, String language, String title, String address) {
    /** Link types that a brand may use; the platform itself sets the links for verification and the record of an item. */
    public static final List<String> TYPES = List.of(
            "pip",
            "instructions",
            "quickStartGuide",
            "faqs",
            "support",
            "registerProduct",
            "safetyInfo",
            "certificationInfo",
            "sustainabilityInfo",
            "ingredientsInfo",
            "nutritionalInfo",
            "allergenInfo",
            "recipeInfo",
            "hasRetailers",
            "serviceInfo",
            "review",
            "tutorial",
            "relatedVideo",
            "promotion",
            "whatsInTheBox",
            "epil",
            "smpc",
            "dpp");

    public static final int TITLE_CHARACTERS_MAX = 120;
    public static final int ADDRESS_CHARACTERS_MAX = 300;
    static final Pattern LANGUAGE = Pattern.compile("[a-z]{2,3}(-[A-Za-z0-9]{2,8})?");
    private static final Pattern ADDRESS =
            Pattern.compile("https://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?(/[A-Za-z0-9._~:/?@!$&'()*+,;=%-]*)?"
                    + "(#[A-Za-z0-9._~:/?@!$&'()*+,;=%-]*)?");

    public ProductWebLink {
        if (!TYPES.contains(type)) {
            throw new IllegalArgumentException("a link's type is one of " + TYPES + ": " + type);
        }
        if (!LANGUAGE.matcher(language).matches()) {
            throw new IllegalArgumentException("a link's language is a code like en or zh-CN: " + language);
        }
        if (title.isBlank() || title.length() > TITLE_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a link's title has 1 to " + TITLE_CHARACTERS_MAX + " characters: " + title);
        }
        if (address.length() > ADDRESS_CHARACTERS_MAX
                || !ADDRESS.matcher(address).matches()) {
            throw new IllegalArgumentException("a link's address begins with https://: " + address);
        }
    }

    CanonicalJson json() {
        return CanonicalJson.EMPTY
                .with("address", address)
                .with("language", language)
                .with("title", title)
                .with("type", type);
    }

    static ProductWebLink parse(CanonicalJson json) {
        return new ProductWebLink(json.text("type"), json.text("language"), json.text("title"), json.text("address"));
    }
}
