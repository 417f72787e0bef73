package com.jitrace.app.passport.format;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackPassportDefinitionCache;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.passport.version.Passport;
import com.jitrace.app.passport.version.PassportFieldDefinition;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.spi.DocumentValue;
import com.jitrace.spi.PassportView;
import com.jitrace.spi.Values;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a passport in the further JSON forms of its pack. The pack gets only what the passport's reader may see. */
@ApplicationScoped
public class PassportFormatWriter {
    private final PackPassportDefinitionCache packPassportDefinitionCache;
    private final PackCaller packCaller;
    private final BaseUrl base;

    @Inject
    PassportFormatWriter(PackPassportDefinitionCache packPassportDefinitionCache, PackCaller packCaller, BaseUrl base) {
        this.packPassportDefinitionCache = packPassportDefinitionCache;
        this.packCaller = packCaller;
        this.base = base;
    }

    /** None when the pack is not installed. */
    public List<String> of(Passport passport) {
        return packOf(passport).map(pack -> pack.type().forms()).orElse(List.of());
    }

    /** Empty when the pack fails or does not have the form. */
    public Optional<JsonObject> write(Passport passport, String form) {
        return packOf(passport)
                .filter(pack -> pack.type().forms().contains(form))
                .flatMap(pack -> packCaller.passportDocument(pack.pack(), form, view(passport, pack)))
                .map(values -> tree(values, 0).asJsonObject());
    }

    private Optional<DeclaredPassport> packOf(Passport passport) {
        return packPassportDefinitionCache.ofPack(passport.newest().schema().pack());
    }

    private PassportView view(Passport passport, DeclaredPassport pack) {
        Map<String, String> stored = PassportVersion.overlay(passport.layers());
        Map<String, String> valid = new HashMap<>();
        pack.type()
                .fields()
                .forEach(field -> Optional.ofNullable(stored.get(field.id()))
                        .filter(value -> field.attribute().check(value).isEmpty())
                        .ifPresent(value -> valid.put(field.id(), value)));
        return new PassportView(
                new DppJson(passport, base).id(),
                base.value() + passport.subject().identifier().path(),
                passport.subject().granularity().id(),
                passport.archived(),
                Instant.ofEpochMilli(passport.newest().writtenAt()),
                new Values(valid));
    }

    /** @param values those whose paths agree in their first {@code depth} names */
    private static JsonValue tree(List<DocumentValue> values, int depth) {
        Map<String, List<DocumentValue>> byName = new LinkedHashMap<>();
        for (DocumentValue value : values) {
            String[] names = value.path().split("\\.", -1);
            if (names.length == depth) {
                return leaf(value);
            }
            byName.computeIfAbsent(names[depth], name -> new ArrayList<>()).add(value);
        }
        if (depth > 0 && byName.keySet().stream().allMatch(name -> name.matches("\\d+"))) {
            return JsonFactory.array(byName.values().stream()
                            .map(below -> tree(below, depth + 1))
                            .toList())
                    .build();
        }
        JsonObjectBuilder json = JsonFactory.object();
        byName.forEach((name, below) -> json.add(name, tree(below, depth + 1)));
        return json.build();
    }

    private static JsonValue leaf(DocumentValue value) {
        PassportFieldDefinition.DataType type = switch (value.kind()) {
            case TEXT -> PassportFieldDefinition.DataType.STRING;
            case NUMBER -> PassportFieldDefinition.DataType.DECIMAL;
            case YES_NO -> PassportFieldDefinition.DataType.BOOLEAN;
        };
        return new PassportDataElement.Single(type, value.text()).compressed();
    }
}
