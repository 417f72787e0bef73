package com.jitrace.app.goods.catalogue;

import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The data of a product as a user typed them, not yet checked.
 *
 * @param gtin 8, 12, 13 or 14 digits
 * @param attributes values by {@code pack.attribute}, "" for empty fields
 * @param pictures SHA-256 of uploaded pictures
 * @param media uploaded documents and videos
 */
public record ProductForm(
        String gtin,
        String name,
        String description,
        Map<String, String> attributes,
        List<String> pictures,
        List<String> signs,
        List<Vendor> vendors,
        List<Link> links,
        List<Media> media) {
    /** A vendor as typed; a row without a name is ignored. */
    public record Vendor(String name, String region, String city, String link) {}

    /** An additional link as typed; a row without an address is ignored. */
    public record Link(String type, String language, String title, String address) {}

    /** An uploaded document or video, with title and language as typed. */
    public record Media(String sha256, String title, String language) {}

    /** Media type and length of an uploaded file. */
    record Held(String mediaType, long bytes) {}

    private static final Held SOME_FILE = new Held("application/pdf", 1);

    public ProductForm {
        attributes = Map.copyOf(attributes);
        pictures = List.copyOf(pictures);
        signs = signs.stream()
                .map(String::strip)
                .filter(sign -> !sign.isEmpty())
                .toList();
        vendors = vendors.stream().filter(vendor -> !vendor.name().isBlank()).toList();
        links = links.stream().filter(link -> !link.address().isBlank()).toList();
        media = List.copyOf(media);
    }

    /** A form without additional links and files. */
    public ProductForm(
            String gtin,
            String name,
            String description,
            Map<String, String> attributes,
            List<String> pictures,
            List<String> signs,
            List<Vendor> vendors) {
        this(gtin, name, description, attributes, pictures, signs, vendors, List.of(), List.of());
    }

    /** Its faults, field by field. */
    List<FieldFault> problems(Function<Map<String, String>, List<FieldFault>> packs) {
        List<FieldFault> problems = new ArrayList<>();
        if (Gtin.read(gtin).isEmpty()) {
            problems.add(problem("gtin", gtin, "import.not-a-gtin"));
        }
        if (name.isBlank() || name.strip().length() > ProductData.NAME_CHARACTERS_MAX) {
            problems.add(problem("name", name, "import.name-length", ProductData.NAME_CHARACTERS_MAX));
        }
        if (description.strip().length() > ProductData.DESCRIPTION_CHARACTERS_MAX) {
            problems.add(problem(
                    "description", description, "import.description-length", ProductData.DESCRIPTION_CHARACTERS_MAX));
        }
        if (pictures.size() > ProductData.PICTURES_MAX) {
            problems.add(problem("pictures", "", "product.too-many-pictures", ProductData.PICTURES_MAX));
        }
        if (signs.size() > ProductData.SIGNS_MAX) {
            problems.add(problem("signs", "", "product.too-many-signs", ProductData.SIGNS_MAX));
        }
        signs.stream()
                .filter(sign -> sign.length() > ProductData.SIGN_CHARACTERS_MAX)
                .forEach(sign ->
                        problems.add(problem("signs", sign, "product.sign-length", ProductData.SIGN_CHARACTERS_MAX)));
        if (vendors.size() > ProductData.VENDORS_MAX) {
            problems.add(problem("vendors", "", "product.too-many-vendors", ProductData.VENDORS_MAX));
        }
        vendors.stream()
                .filter(vendor -> read(vendor).isEmpty())
                .forEach(vendor -> problems.add(problem("vendors", vendor.name(), "product.vendor-fault")));
        problems.addAll(linkProblems());
        problems.addAll(mediaProblems());
        problems.addAll(packs.apply(attributes));
        return problems;
    }

    private List<FieldFault> linkProblems() {
        List<FieldFault> problems = new ArrayList<>();
        if (links.size() > ProductData.LINKS_MAX) {
            problems.add(problem("links", "", "product.too-many-links", ProductData.LINKS_MAX));
        }
        links.stream()
                .filter(link -> read(link).isEmpty())
                .forEach(link -> problems.add(problem("links", link.address(), "product.link-fault")));
        return problems;
    }

    private List<FieldFault> mediaProblems() {
        List<FieldFault> problems = new ArrayList<>();
        if (media.size() > ProductData.MEDIA_MAX) {
            problems.add(problem("media", "", "product.too-many-files", ProductData.MEDIA_MAX));
        }
        if (media.stream().map(Media::sha256).distinct().count() < media.size()) {
            problems.add(problem("media", "", "product.file-twice"));
        }
        media.stream()
                .filter(file -> read(file, SOME_FILE).isEmpty())
                .forEach(file -> problems.add(problem(
                        "media",
                        file.title(),
                        "product.file-fault",
                        com.jitrace.app.goods.catalogue.ProductMediaLink.TITLE_CHARACTERS_MAX)));
        return problems;
    }

    private static FieldFault problem(String field, String value, String code, Object... limit) {
        return FieldFault.of(field, code, limit).withValue(value);
    }

    private static List<ProductData.Vendor> read(Vendor vendor) {
        Optional<String> place = Regions.code(vendor.region()).or(() -> Countries.read(vendor.region()));
        try {
            return List.of(new ProductData.Vendor(
                    vendor.name().strip(),
                    place.orElse(""),
                    vendor.city().strip(),
                    vendor.link().strip()));
        } catch (IllegalArgumentException bad) {
            return List.of();
        }
    }

    private static List<com.jitrace.app.goods.catalogue.ProductWebLink> read(Link link) {
        try {
            return List.of(new com.jitrace.app.goods.catalogue.ProductWebLink(
                    link.type().strip(),
                    link.language().strip(),
                    link.title().strip(),
                    link.address().strip()));
        } catch (IllegalArgumentException bad) {
            return List.of();
        }
    }

    /** Empty when the title, the language or the hash is invalid. */
    private static List<com.jitrace.app.goods.catalogue.ProductMediaLink> read(Media file, Held held) {
        try {
            return List.of(new com.jitrace.app.goods.catalogue.ProductMediaLink(
                    file.sha256(),
                    held.mediaType(),
                    held.bytes(),
                    file.title().strip(),
                    file.language().strip()));
        } catch (IllegalArgumentException bad) {
            return List.of();
        }
    }

    /**
     * The product data; call it only when there are no problems.
     *
     * @param held type and length of each file by its hash
     */
    ProductData sheet(Map<String, Held> held, Map<String, ProductTexts> translations) {
        Map<String, String> given = new LinkedHashMap<>(attributes);
        given.values().removeIf(String::isEmpty);
        return new ProductData(
                name.strip(),
                description.strip(),
                given,
                pictures,
                signs,
                vendors.stream().flatMap(vendor -> read(vendor).stream()).toList(),
                links.stream().flatMap(link -> read(link).stream()).toList(),
                media.stream()
                        .flatMap(file -> read(file, Objects.requireNonNull(held.get(file.sha256()))).stream())
                        .toList(),
                translations);
    }
}
