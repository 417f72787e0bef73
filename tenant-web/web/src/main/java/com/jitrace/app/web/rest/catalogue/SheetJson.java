package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads and writes the data of a product as JSON. */
final class SheetJson {
    static final List<String> FIELDS = List.of(
            "gtin name description attributes pictures signs vendors links media translations id sheetHash".split(" "));

    private SheetJson() {}

    static ProductForm draft(JsonObject request) {
        return new ProductForm(
                Requests.text(request, "gtin"),
                Requests.text(request, "name"),
                Requests.optionalText(request, "description").orElse(""),
                attributes(request),
                texts(request, "pictures"),
                texts(request, "signs"),
                vendors(request),
                links(request),
                media(request));
    }

    static List<String> texts(JsonObject request, String field) {
        return request.containsKey(field) ? Requests.texts(request, field) : List.of();
    }

    private static Map<String, String> attributes(JsonObject request) {
        Map<String, String> attributes = new TreeMap<>();
        JsonValue given = request.get("attributes");
        if (given == null) {
            return attributes;
        }
        if (!(given instanceof JsonObject object)) {
            throw Requests.refuse("FIELD_FORM", "The field \"attributes\" must be an object of texts.");
        }
        object.forEach((name, value) -> {
            if (!(value instanceof JsonString text)) {
                throw Requests.refuse("FIELD_FORM", "The attribute \"" + name + "\" must be text.");
            }
            attributes.put(name, text.getString());
        });
        return attributes;
    }

    private static List<ProductForm.Vendor> vendors(JsonObject request) {
        return objects(request, "vendors").stream()
                .map(vendor -> new ProductForm.Vendor(
                        Requests.text(vendor, "name"),
                        Requests.text(vendor, "region"),
                        Requests.optionalText(vendor, "city").orElse(""),
                        Requests.optionalText(vendor, "link").orElse("")))
                .toList();
    }

    private static List<ProductForm.Link> links(JsonObject request) {
        return objects(request, "links").stream()
                .map(link -> new ProductForm.Link(
                        Requests.text(link, "type"),
                        Requests.text(link, "language"),
                        Requests.text(link, "title"),
                        Requests.text(link, "address")))
                .toList();
    }

    /** The server knows the type and length of its files, so those in the request are ignored. */
    private static List<ProductForm.Media> media(JsonObject request) {
        return objects(request, "media").stream()
                .map(file -> new ProductForm.Media(
                        Requests.text(file, "sha256"), Requests.text(file, "title"), Requests.text(file, "language")))
                .toList();
    }

    static List<JsonObject> objects(JsonObject request, String field) {
        List<JsonObject> objects = new ArrayList<>();
        if (!request.containsKey(field)) {
            return objects;
        }
        if (!(request.get(field) instanceof jakarta.json.JsonArray given)) {
            throw Requests.refuse("FIELD_FORM", "The field \"" + field + "\" must be a list of objects.");
        }
        for (JsonValue one : given) {
            if (!(one instanceof JsonObject object)) {
                throw Requests.refuse("FIELD_FORM", "The field \"" + field + "\" must be a list of objects.");
            }
            objects.add(object);
        }
        return objects;
    }

    static JsonObjectBuilder write(ProductData sheet) {
        JsonObjectBuilder attributes = JsonFactory.object();
        new TreeMap<>(sheet.attributes()).forEach(attributes::add);
        JsonArrayBuilder vendors = JsonFactory.array();
        sheet.vendors()
                .forEach(vendor -> vendors.add(JsonFactory.object()
                        .add("name", vendor.name())
                        .add("region", vendor.region())
                        .add("city", vendor.city())
                        .add("link", vendor.link())));
        JsonArrayBuilder links = JsonFactory.array();
        sheet.links()
                .forEach(link -> links.add(JsonFactory.object()
                        .add("type", link.type())
                        .add("language", link.language())
                        .add("title", link.title())
                        .add("address", link.address())));
        JsonArrayBuilder media = JsonFactory.array();
        sheet.media()
                .forEach(file -> media.add(JsonFactory.object()
                        .add("sha256", file.sha256())
                        .add("mediaType", file.mediaType())
                        .add("bytes", file.bytes())
                        .add("title", file.title())
                        .add("language", file.language())));
        return TranslationsJson.write(JsonFactory.object(), sheet.translations())
                .add("name", sheet.name())
                .add("description", sheet.description())
                .add("attributes", attributes)
                .add("pictures", JsonFactory.array(sheet.pictures()))
                .add("signs", JsonFactory.array(sheet.signs()))
                .add("vendors", vendors)
                .add("links", links)
                .add("media", media);
    }
}
