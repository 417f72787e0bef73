package com.jitrace.app.passport.version;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.spi.PassportType;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A pack's passport as it was when a version was written. It has no values, and is public. */
public record PassportSchema(CanonicalJson json) {
    public static PassportSchema of(DeclaredPassport declared) {
        PassportType type = declared.type();
        return new PassportSchema(CanonicalJson.EMPTY
                        .with("pack", declared.pack().id())
                        .with("title", PassportFieldDefinition.written(declared.words(type.titleKey())))
                        .with("specification", type.specification()))
                .withFields(type.chapters().stream()
                        .flatMap(chapter -> chapter.fields().stream()
                                .map(field -> PassportFieldDefinition.of(declared, chapter, field))));
    }

    /** With the earlier definitions of these fields, for values that a newer pack would not take. */
    public PassportSchema keeping(PassportSchema earlier, Set<String> ids) {
        return ids.isEmpty()
                ? this
                : withFields(Stream.concat(
                        fields().stream().filter(field -> !ids.contains(field.id())),
                        earlier.fields().stream().filter(field -> ids.contains(field.id()))));
    }

    private PassportSchema withFields(Stream<PassportFieldDefinition> fields) {
        return new PassportSchema(json.with(
                "fields",
                new Json.Array(fields.<Json>map(PassportFieldDefinition::json).toList())));
    }

    public List<PassportFieldDefinition> fields() {
        return json.objects("fields", PassportFieldDefinition::new);
    }

    public String pack() {
        return json.text("pack");
    }

    public String title(Language language) {
        return PassportFieldDefinition.read(PassportFieldDefinition.child(json, "title"), language);
    }

    public String specification() {
        return json.text("specification");
    }
}
