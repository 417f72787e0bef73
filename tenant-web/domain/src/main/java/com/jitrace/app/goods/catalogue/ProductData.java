package com.jitrace.app.goods.catalogue;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The data of a product; the salted hash of their {@linkplain #published public part} is on the chain (docs/spec/documents.md).
 *
 * @param name up to 200 characters
 * @param description up to 2,000 characters, may be ""
 * @param attributes values of industry packs' attributes by {@code pack.attribute}, as canonical text
 * @param pictures SHA-256 of the pictures for comparison; the first one is the main picture
 * @param signs what a consumer should look for on the item, in the brand's words
 * @param vendors authorised vendors and their places
 * @param links additional links; the first one is the target for the GTIN alone
 * @param media its documents and videos
 * @param translations its words for readers of a language, by the language's tag
 * @param privateValues the names of the attributes that only the brand and its rules may read
 */
public record ProductData(
        String name,
        String description,
        Map<String, String> attributes,
        List<String> pictures,
        List<String> signs,
        List<Vendor> vendors,
        List<ProductWebLink> links,
        List<ProductMediaLink> media,
        Map<String, ProductTexts> translations,
        Set<String> privateValues) {
    public static final int NAME_CHARACTERS_MAX = 200;
    public static final int DESCRIPTION_CHARACTERS_MAX = 2_000;
    public static final int PICTURES_MAX = 6;
    public static final int SIGNS_MAX = 8;
    public static final int SIGN_CHARACTERS_MAX = 200;
    public static final int VENDORS_MAX = 30;
    public static final int LINKS_MAX = 20;
    public static final int MEDIA_MAX = 8;
    public static final int LANGUAGES_MAX = 40;
    private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

    /**
     * An authorised vendor with its place.
     *
     * @param name up to 120 characters
     * @param region ISO 3166-2, like FR-ARA; for an online shop that delivers to a whole country ISO 3166-1, like CN
     * @param city up to 80 characters, may be ""
     * @param link https address up to 300 characters, may be ""
     */
    public record Vendor(String name, String region, String city, String link) {
        public static final int NAME_CHARACTERS_MAX = 120;
        public static final int CITY_CHARACTERS_MAX = 80;
        public static final int LINK_CHARACTERS_MAX = 300;
        private static final Pattern REGION = Pattern.compile("[A-Z]{2}(-[A-Z0-9]{1,3})?");
        private static final Pattern LINK = Pattern.compile("https://[^\\s\"<>]{3,292}");

        public Vendor {
            if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX) {
                throw new IllegalArgumentException(
                        "a vendor's name has 1 to " + NAME_CHARACTERS_MAX + " characters: " + name);
            }
            if (!REGION.matcher(region).matches()) {
                throw new IllegalArgumentException("a vendor's region is an ISO 3166 code: " + region);
            }
            if (city.length() > CITY_CHARACTERS_MAX) {
                throw new IllegalArgumentException("a city has up to " + CITY_CHARACTERS_MAX + " characters: " + city);
            }
            if (!link.isEmpty() && !LINK.matcher(link).matches()) {
                throw new IllegalArgumentException("a vendor's link starts with https://: " + link);
            }
        }

        public boolean isNationwide() {
            return !region.contains("-");
        }

        CanonicalJson json() {
            return CanonicalJson.EMPTY
                    .with("city", city)
                    .with("link", link)
                    .with("name", name)
                    .with("region", region);
        }

        static Vendor parse(CanonicalJson json) {
            return new Vendor(json.text("name"), json.text("region"), json.text("city"), json.text("link"));
        }
    }

    public ProductData {
        if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a product's name has 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        if (description.length() > DESCRIPTION_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a description has up to " + DESCRIPTION_CHARACTERS_MAX + " characters");
        }
        if (pictures.size() > PICTURES_MAX
                || !pictures.stream().allMatch(hash -> SHA256.matcher(hash).matches())) {
            throw new IllegalArgumentException("up to " + PICTURES_MAX + " pictures, each by its SHA-256: " + pictures);
        }
        if (signs.size() > SIGNS_MAX
                || signs.stream().anyMatch(sign -> sign.isBlank() || sign.length() > SIGN_CHARACTERS_MAX)) {
            throw new IllegalArgumentException(
                    "up to " + SIGNS_MAX + " signs of 1 to " + SIGN_CHARACTERS_MAX + " characters: " + signs);
        }
        if (vendors.size() > VENDORS_MAX) {
            throw new IllegalArgumentException("up to " + VENDORS_MAX + " vendors, not " + vendors.size());
        }
        if (links.size() > LINKS_MAX) {
            throw new IllegalArgumentException("up to " + LINKS_MAX + " links, not " + links.size());
        }
        if (media.size() > MEDIA_MAX) {
            throw new IllegalArgumentException("up to " + MEDIA_MAX + " documents and videos, not " + media.size());
        }
        attributes = Map.copyOf(attributes);
        privateValues = Set.copyOf(privateValues);
        pictures = List.copyOf(pictures);
        signs = List.copyOf(signs);
        vendors = List.copyOf(vendors);
        links = List.copyOf(links);
        media = List.copyOf(media);
        translations = translations.entrySet().stream()
                .filter(one -> !one.getValue().equals(ProductTexts.NONE))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Product data without private values. */
    public ProductData(
            String name,
            String description,
            Map<String, String> attributes,
            List<String> pictures,
            List<String> signs,
            List<Vendor> vendors,
            List<ProductWebLink> links,
            List<ProductMediaLink> media,
            Map<String, ProductTexts> translations) {
        this(name, description, attributes, pictures, signs, vendors, links, media, translations, Set.of());
    }

    /** The public sheet: these data without the private values. */
    public ProductData published() {
        if (privateValues.isEmpty()) {
            return this;
        }
        Map<String, String> shown = new TreeMap<>(attributes);
        shown.keySet().removeAll(privateValues);
        return new ProductData(name, description, shown, pictures, signs, vendors, links, media, translations);
    }

    /** These data, in which the values of the brand's own fields are private unless they have one of these names. */
    ProductData showingOwn(Set<String> shown) {
        Set<String> hidden = attributes.keySet().stream()
                .filter(value -> value.startsWith(BrandOwnRulePack.PACK + ".") && !shown.contains(value))
                .collect(Collectors.toSet());
        return new ProductData(
                name, description, attributes, pictures, signs, vendors, links, media, translations, hidden);
    }

    /** What this reader reads. */
    public ProductTexts words(Texts reader) {
        return reader.pick(translations.keySet(), name + description)
                .map(translations::get)
                .orElse(ProductTexts.NONE)
                .or(new ProductTexts(name, description, signs));
    }

    /** What these words leave empty stays as it is in that language. */
    ProductData withWords(Language language, ProductTexts words) {
        Map<String, ProductTexts> all = new TreeMap<>(translations);
        all.merge(language.tag(), words, (stored, given) -> given.or(stored));
        return new ProductData(name, description, attributes, pictures, signs, vendors, links, media, all);
    }

    /** Product data without documents and videos. */
    public ProductData(
            String name,
            String description,
            Map<String, String> attributes,
            List<String> pictures,
            List<String> signs,
            List<Vendor> vendors,
            List<ProductWebLink> links) {
        this(name, description, attributes, pictures, signs, vendors, links, List.of(), Map.of());
    }

    /** Product data without additional links. */
    public ProductData(
            String name,
            String description,
            Map<String, String> attributes,
            List<String> pictures,
            List<String> signs,
            List<Vendor> vendors) {
        this(name, description, attributes, pictures, signs, vendors, List.of());
    }

    /** Product data with texts and attributes only. */
    static ProductData of(String name, String description, Map<String, String> attributes) {
        return new ProductData(name, description, attributes, List.of(), List.of(), List.of());
    }

    /** These data from a file, with all that the file leaves empty or cannot say taken from the stored ones. */
    ProductData withTheRestOf(ProductData other) {
        Map<String, String> all = new TreeMap<>(other.attributes);

        all.putAll(attributes);

        return new ProductData(
                name,
                description.isEmpty() ? other.description : description,
                all,
                other.pictures,
                other.signs,
                other.vendors,
                other.links,
                other.media,
                other.translations);
    }

    /**
     * These data with the name, description and attributes of an earlier version. What that one left empty was added, not replaced. Photos, signs
     * and files stay the present ones, because a brand must be able to take a wrong one back.
     *
     * @param itsValues the attributes for the goods of that version
     */
    ProductData inTheWordsOf(ProductData earlier, Map<String, String> itsValues) {
        Map<String, String> values = new TreeMap<>(attributes);
        values.putAll(itsValues);
        String described = earlier.description.isEmpty() ? description : earlier.description;
        boolean sameWords = earlier.name.equals(name) && described.equals(description);
        return new ProductData(
                        earlier.name,
                        described,
                        values,
                        pictures,
                        signs,
                        vendors,
                        links,
                        media,
                        sameWords ? translations : earlier.translations)
                .showingOwn(published().attributes.keySet());
    }

    /** Empty lists are left out, so that products without them keep the same bytes and the same hash. */
    CanonicalJson json() {
        CanonicalJson values = CanonicalJson.EMPTY;
        for (Map.Entry<String, String> attribute : new TreeMap<>(attributes).entrySet()) {
            values = values.with(attribute.getKey(), attribute.getValue());
        }
        CanonicalJson json = CanonicalJson.EMPTY
                .with("attributes", values)
                .with("description", description)
                .with("name", name);
        json = with(json, "links", links, ProductWebLink::json);
        json = with(json, "media", media, ProductMediaLink::json);
        json = with(json, "pictures", pictures, Json.Text::new);
        json = with(json, "private", privateValues.stream().sorted().toList(), Json.Text::new);
        json = with(json, "signs", signs, Json.Text::new);
        json = with(
                json,
                "translations",
                List.copyOf(new TreeMap<>(translations).entrySet()),
                one -> one.getValue().json(one.getKey()));
        return with(json, "vendors", vendors, Vendor::json);
    }

    private static <T> CanonicalJson with(CanonicalJson json, String field, List<T> values, Function<T, Json> form) {
        return values.isEmpty()
                ? json
                : json.with(field, new Json.Array(values.stream().map(form).toList()));
    }

    static ProductData parse(CanonicalJson json) {
        Map<String, String> attributes = new TreeMap<>();
        if (json.fields().get("attributes") instanceof CanonicalJson values) {
            values.fields().forEach((id, value) -> attributes.put(id, ((Json.Text) value).value()));
        }
        return new ProductData(
                json.text("name"),
                json.text("description"),
                attributes,
                list(json, "pictures", value -> ((Json.Text) value).value()),
                list(json, "signs", value -> ((Json.Text) value).value()),
                list(json, "vendors", value -> Vendor.parse((CanonicalJson) value)),
                list(json, "links", value -> ProductWebLink.parse((CanonicalJson) value)),
                list(json, "media", value -> ProductMediaLink.parse((CanonicalJson) value)),
                list(json, "translations", CanonicalJson.class::cast).stream()
                        .collect(Collectors.toMap(one -> one.text("language"), ProductTexts::parse)),
                Set.copyOf(list(json, "private", value -> ((Json.Text) value).value())));
    }

    private static <T> List<T> list(CanonicalJson json, String field, Function<Json, T> form) {
        return json.fields().get(field) instanceof Json.Array array
                ? array.values().stream().map(form).toList()
                : List.of();
    }

    /** These data with other pictures. */
    ProductData withPictures(List<String> hashes) {
        return parse(json().with("pictures", hashes));
    }

    /** An estimate for caches, with the stored text from which it was read. */
    public int memoryBytes() {
        return 6 * toString().length();
    }
}
