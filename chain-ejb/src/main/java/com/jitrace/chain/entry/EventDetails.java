package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * Optional fields of every event.
 *
 * @param auth the authorisation the author acts under; absent only if the author is the brand
 * @param at when it happened, milliseconds UTC, as the author states it
 * @param place where it happened
 * @param doc hash of a document (64 hex digits)
 */
public record EventDetails(Optional<String> auth, Optional<Long> at, Optional<EventPlace> place, Optional<String> doc) {
    private static final EventDetails NONE =
            new EventDetails(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    public EventDetails {
        auth.ifPresent(ValueFormatChecks::id);
        at.ifPresent(t -> ValueFormatChecks.between("at", t, 0, ChainLimits.NUMBER_MAX));
        doc.ifPresent(ValueFormatChecks::hash);
    }

    public static EventDetails none() {
        return NONE;
    }

    public EventDetails withAuth(String id) {
        return new EventDetails(Optional.of(id), at, place, doc);
    }

    public EventDetails withAt(long time) {
        return new EventDetails(auth, Optional.of(time), place, doc);
    }

    public EventDetails withPlace(EventPlace where) {
        return new EventDetails(auth, at, Optional.of(where), doc);
    }

    public EventDetails withDoc(String hash) {
        return new EventDetails(auth, at, place, Optional.of(hash));
    }

    CanonicalJson addTo(CanonicalJson body) {
        CanonicalJson more = body.withText("auth", auth).withWhole("at", at).withText("doc", doc);
        return place.map(p -> more.with("place", p.json())).orElse(more);
    }

    static EventDetails read(JsonFieldReader fields) {
        return new EventDetails(
                fields.optional("auth", ValueFormatChecks::id),
                fields.optionalWhole("at", 0, ChainLimits.NUMBER_MAX),
                fields.optionalObject("place").map(EventPlace::read),
                fields.optional("doc", ValueFormatChecks::hash));
    }
}
