package com.jitrace.app.passport.version;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.passport.subject.PassportSubject;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A passport as one audience reads it at one time.
 *
 * @param layers the versions of its model, its lot and itself, as far as they have one; never empty
 */
public record Passport(PassportSubject subject, PassportAudience audience, List<PassportVersion> layers) {
    public record FieldValue(PassportFieldDefinition field, String value) {}

    /** In the order of the newest schema; each with the definition under which it was written. */
    public List<FieldValue> values() {
        Map<String, FieldValue> byId = new LinkedHashMap<>();
        for (PassportVersion layer : layers) {
            Map<String, String> values = layer.values();
            layer.schema()
                    .fields()
                    .forEach(field -> Optional.ofNullable(values.get(field.id()))
                            .ifPresent(value -> byId.put(field.id(), new FieldValue(field, value))));
        }
        return Stream.concat(
                        newest().schema().fields().stream().map(PassportFieldDefinition::id), byId.keySet().stream())
                .distinct()
                .flatMap(id -> Stream.ofNullable(byId.get(id)))
                .toList();
    }

    public PassportVersion newest() {
        return Collections.max(layers, Comparator.comparingLong(PassportVersion::writtenAt));
    }

    /** The end of a model's or a lot's passport does not end those of its items. */
    public boolean archived() {
        return layers.getLast().subject().equals(subject.key())
                && layers.getLast().archived();
    }

    /** The brand's name when the newest version was written. */
    public String brandName() {
        return newest().header().text("name");
    }

    public PartyId brandParty() {
        return new PartyId(newest().header().text("brand"));
    }
}
