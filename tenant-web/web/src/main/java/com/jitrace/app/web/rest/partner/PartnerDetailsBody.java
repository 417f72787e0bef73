package com.jitrace.app.web.rest.partner;

import com.jitrace.app.organisation.partner.PartnerDetails;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What a brand notes about a partner, in requests and answers. */
@Schema(description = "What the brand notes about a partner; no partner sees it")
public record PartnerDetailsBody(
        @Schema(description = "The brand's own; no two partners have the same")
        Optional<String> number,

        Optional<String> contact,
        Optional<String> phone,
        Optional<String> address,

        @Schema(
                description =
                        "The name or sign-in name of the person who sees this dealer; separate several by semicolons")
        Optional<String> salesperson) {

    /** Empty if nothing is noted. */
    static Optional<PartnerDetailsBody> of(PartnerDetails details) {
        return Optional.of(new PartnerDetailsBody(
                        given(details.number()),
                        given(details.contact()),
                        given(details.phone()),
                        given(details.address()),
                        given(details.salesperson())))
                .filter(any -> !details.equals(PartnerDetails.NONE));
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(any -> !text.isEmpty());
    }

    PartnerDetails details() {
        return PartnerDetails.typed(
                number.orElse(""), contact.orElse(""), phone.orElse(""), address.orElse(""), salesperson.orElse(""));
    }
}
