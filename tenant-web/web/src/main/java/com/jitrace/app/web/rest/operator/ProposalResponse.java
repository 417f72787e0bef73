package com.jitrace.app.web.rest.operator;

import com.jitrace.app.governance.GovernanceProposal;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.organisation.credential.SecretText;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "ProposalAnswer", description = "A change that takes effect when enough operators have signed it")
public record ProposalResponse(
        @Schema(description = "Its id") String proposal,
        GovernanceProposal.Kind kind,
        String about,
        GovernanceProposal.State state,

        @Schema(description = "The operators that have signed")
        List<String> signedBy,

        @Schema(description = "How many operators must sign")
        int needed,

        @Schema(description = "When it expires, in milliseconds since 1970")
        long until,

        @Schema(description = "Its submission, once it is SENT")
        List<Long> submissions,

        @Schema(description = "Only when one proposal is read: the text for signing offline")
        Optional<String> toSign,

        @Schema(
                description =
                        "When a brand is admitted: the token that opens its first account; it cannot be shown again")
        Optional<SecretText> invitation) {

    static ProposalResponse of(ProposalService.View view) {
        return answer(view, Optional.empty(), Optional.empty());
    }

    static ProposalResponse of(ProposalService.Stands stands) {
        return answer(stands.proposal(), Optional.empty(), stands.invitation().map(SecretText::new));
    }

    static ProposalResponse withText(ProposalService.View view, String toSign) {
        return answer(view, Optional.of(toSign), Optional.empty());
    }

    private static ProposalResponse answer(
            ProposalService.View view, Optional<String> toSign, Optional<SecretText> invitation) {
        List<Long> submissions = view.state() == GovernanceProposal.State.SENT ? List.of(view.outboxId()) : List.of();
        return new ProposalResponse(
                view.id(),
                view.kind(),
                view.about(),
                view.state(),
                view.signedBy(),
                view.needed(),
                view.expiresAt(),
                submissions,
                toSign,
                invitation);
    }
}
