package com.jitrace.app.web.rest.catalogue;

import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.goods.catalogue.Translation;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The optional field {@code "translations"}: a list of objects, each with its {@code "language"}. */
public final class TranslationsJson {
    private TranslationsJson() {}

    /** By the language's tag. */
    public static <T> Map<String, T> read(JsonObject request, Function<JsonObject, T> words) {
        Map<String, T> all = new HashMap<>();
        for (JsonObject one : SheetJson.objects(request, "translations")) {
            Language language = Language.named(Requests.text(one, "language"))
                    .orElseThrow(() ->
                            Requests.refuse("FIELD_FORM", "The language of a translation is \"en\" or \"zh-CN\"."));
            all.put(language.tag(), words.apply(one));
        }
        return all;
    }

    public static Map<String, Translation> ofProduct(JsonObject request) {
        return read(
                request,
                one -> new Translation(
                        Requests.optionalText(one, "name").orElse(""),
                        Requests.optionalText(one, "description").orElse(""),
                        SheetJson.texts(one, "signs")));
    }

    /** Adds the field if there are translations. */
    public static JsonObjectBuilder write(JsonObjectBuilder product, Map<String, Translation> translations) {
        JsonArrayBuilder all = JsonFactory.array();
        new TreeMap<>(translations)
                .forEach((language, words) -> all.add(JsonFactory.object()
                        .add("language", language)
                        .add("name", words.name())
                        .add("description", words.description())
                        .add("signs", JsonFactory.array(words.signs()))));
        return translations.isEmpty() ? product : product.add("translations", all);
    }
}
