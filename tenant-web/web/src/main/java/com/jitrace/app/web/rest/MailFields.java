package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.text.Language;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The fields with which a request names the recipient of a mail. */
public interface MailFields {
    @Schema(description = "One mail address")
    Optional<String> mail();

    @Schema(description = "The mail's language: en or zh-CN")
    Optional<String> language();

    default Optional<MailRecipient> recipient() {
        return mail().map(address -> MailRecipient.read(address, Language.choose(language(), Optional.empty()))
                .orElseThrow(() -> RequestValidation.wrongForm("mail", "one address, like name@example.com")));
    }
}
