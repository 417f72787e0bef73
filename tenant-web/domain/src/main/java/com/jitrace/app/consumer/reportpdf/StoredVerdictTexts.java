package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The texts of a stored verdict in one language.
 *
 * @param texts by name: state, colour, label, headline, advice, product, brand, domain, code, place, reference
 * @param checks the questions with their answers, in the order of the page
 * @param notes further facts of a sale, the age of the record, and what was on its way to the chain
 * @param checkedAt milliseconds since 1970, UTC
 */
record StoredVerdictTexts(Map<String, String> texts, List<Check> checks, List<String> notes, long checkedAt) {
    /**
     * A question and its answer.
     *
     * @param answer FITS, DIFFERS or NOT_CHECKED
     */
    record Check(String answer, String words) {}

    StoredVerdictTexts {
        texts = Map.copyOf(texts);
        checks = List.copyOf(checks);
        notes = List.copyOf(notes);
    }

    /** The text with this name, or "". */
    String text(String name) {
        return texts.getOrDefault(name, "");
    }

    static StoredVerdictTexts of(Verdict verdict, Language language) {
        VerdictWording wording = new VerdictWording(verdict, Texts.in(language));
        Map<String, String> texts = new TreeMap<>();
        texts.put("state", verdict.state().name());
        texts.put("colour", wording.colour());
        texts.put("label", wording.label());
        texts.put("headline", wording.headline());
        texts.put("advice", wording.advice());
        texts.put("product", verdict.productAsReleased().map(ProductData::name).orElse(""));
        texts.put("brand", verdict.brand());
        texts.put("domain", verdict.domain());
        texts.put("code", verdict.code());
        texts.put("place", wording.place(verdict.place()));
        texts.put("reference", verdict.reference());
        List<Check> checks = verdict.reasons().stream()
                .map(reason -> new Check(wording.answer(reason).name(), wording.why(reason)))
                .toList();
        return new StoredVerdictTexts(
                texts,
                checks,
                Stream.concat(wording.aboutTheSale().stream(), wording.notes().stream())
                        .filter(note -> checks.stream().map(Check::words).noneMatch(note::equals))
                        .toList(),
                verdict.record().checkedAt());
    }

    /** The texts of a verdict in the console's languages and the consumer's, as JSON for the database. */
    static String toKeep(Verdict verdict, Language read) {
        JsonObjectBuilder all = JsonFactory.object();
        for (Language language : Stream.concat(Language.CONSOLE.stream(), Stream.of(read))
                .distinct()
                .toList()) {
            all.add(language.tag(), of(verdict, language).json());
        }
        return all.build().toString();
    }

    /** Reads the JSON of {@link #toKeep}; in English for a language that was not kept. */
    static StoredVerdictTexts read(String kept, Language language) {
        JsonObject all = JsonFactory.read(kept);
        JsonObject json = all.getJsonObject((all.containsKey(language.tag()) ? language : Language.ENGLISH).tag());
        Map<String, String> texts = new TreeMap<>();
        json.getJsonObject("texts").forEach((name, value) -> texts.put(name, ((JsonString) value).getString()));
        return new StoredVerdictTexts(
                texts,
                json.getJsonArray("checks").getValuesAs(JsonObject.class).stream()
                        .map(check -> new Check(check.getString("answer"), check.getString("words")))
                        .toList(),
                json.getJsonArray("notes").getValuesAs(JsonString.class).stream()
                        .map(JsonString::getString)
                        .toList(),
                json.getJsonNumber("checkedAt").longValue());
    }

    private JsonObject json() {
        JsonObjectBuilder named = JsonFactory.object();
        texts.forEach(named::add);
        JsonArrayBuilder questions = JsonFactory.array();
        checks.forEach(check ->
                questions.add(JsonFactory.object().add("answer", check.answer()).add("words", check.words())));
        return JsonFactory.object()
                .add("texts", named)
                .add("checks", questions)
                .add("notes", JsonFactory.array(notes))
                .add("checkedAt", checkedAt)
                .build();
    }
}
