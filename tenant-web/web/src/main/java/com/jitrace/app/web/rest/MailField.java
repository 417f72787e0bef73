package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.mail.Recipient;
import com.jitrace.app.text.Language;
import jakarta.json.JsonObject;
import java.util.Optional;

/** Reads the optional fields "mail" and "language" of a request. */
public final class MailField {
    private MailField() {}

    public static Optional<Recipient> of(JsonObject request) {
        return Requests.optionalText(request, "mail")
                .map(address -> Recipient.read(
                                address, Language.choose(Requests.optionalText(request, "language"), Optional.empty()))
                        .orElseThrow(() -> Requests.refuse(
                                "FIELD_FORM", "The field \"mail\" must be one address, like name@example.com.")));
    }
}
