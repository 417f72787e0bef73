package com.jitrace.app.exchange.epcis.format;

import java.util.Optional;

/**
 * An event of valid form.
 *
 * @param text as it is kept (docs/spec/epcis.md)
 * @param id its eventID, or else the id that its hash gives it
 * @param hash by CBV 2.0, in hex
 */
public record ValidatedEpcisEvent(String text, String id, String hash, boolean declaresError) {
    public static ValidatedEpcisEvent of(String text, EpcisEvent event) {
        String hash = EpcisEventHash.of(event);
        return new ValidatedEpcisEvent(
                text, event.json().getString("eventID", EpcisEventHash.id(hash)), hash, event.declaresError());
    }

    public EpcisEvent event() {
        return EpcisEvent.of(text);
    }

    /** Unique among an organisation's events; an error declaration shares the id of the event that it is about. */
    public String key() {
        return key(id, declaresError);
    }

    public static String key(String id, boolean declaresError) {
        return EpcisEventHash.sha256(declaresError + " " + id);
    }

    /** The event as it would have been stored with its {@linkplain EpcisEventHash#earlier earlier hash}, if that can differ. */
    public Optional<ValidatedEpcisEvent> withEarlierHash() {
        return text.contains(ExtensionNamespaces.MASTER_DATA + ":\"") || Epc.hasShortName(text)
                ? Optional.of(EpcisEventHash.earlier(event()))
                        .map(other -> new ValidatedEpcisEvent(
                                text,
                                id.equals(EpcisEventHash.id(hash)) ? EpcisEventHash.id(other) : id,
                                other,
                                declaresError))
                : Optional.empty();
    }
}
