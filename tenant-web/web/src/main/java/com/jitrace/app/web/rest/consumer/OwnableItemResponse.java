package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.verification.ItemOwnerResponse;
import com.jitrace.app.consumer.verification.VerdictState;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Describes what {@link OwnableItemJson} writes, which the pages of proof links share. A test holds the two equal. */
@Schema(
        name = "OwnableItemAnswer",
        description = "What an owner's phone needs to show an item and to sign for it (docs/spec/owners.md)")
public record OwnableItemResponse(
        @Schema(description = "The chain's id, which each signature names")
        String chain,

        @Schema(description = "Batch and index, like 7F3KQ/12")
        String item,

        @Schema(description = "The number q that the owner's next signature must contain")
        long sequence,

        @Schema(description = "The server's time, in milliseconds since 1970")
        long now,

        VerdictState state,
        @Schema(description = "The state as a sentence") String headline,
        @Schema(description = "What to do, as a sentence") String advice,
        @Schema(description = "Further sentences") List<String> notes,

        @Schema(description = "Whether the item's page warns beside its state, for example of a hold")
        boolean warned,

        @Schema(description = "The brand's name") String brand,

        @Schema(description = "Whether a sale is recorded; if not, a claim needs the place and day of the purchase")
        boolean sold,

        @Schema(description = "The product's name") Optional<String> product,

        @Schema(description = "By what the product can be recognised")
        Optional<List<String>> signs,

        @Schema(description = "The address of the product's first picture")
        Optional<String> picture,

        @Schema(description = "The earliest day of purchase that a claim can name, like 2026-12-24")
        Optional<String> firstDay,

        @Schema(description = "ISO 3166-1: where it was sold, or else is meant to be sold")
        Optional<String> country,

        Optional<ItemOwnerResponse> owner,
        Optional<DisputeMark> dispute,
        @Schema(description = "Why no claim can succeed") Optional<OwnerRequestRefusalReason> notClaimable,

        @Schema(description = "Not in a certificate's check: the item's code")
        Optional<String> code,

        @Schema(
                description =
                        "Not in a certificate's check: the city or region in which the item was opened, like CN-4405")
        Optional<String> openedIn,

        @Schema(description = "Not in a certificate's check: whether the chain lets an owner give an item up")
        Optional<Boolean> returnable,

        @Schema(description = "Not in a certificate's check: whether an owner's act is on its way to the chain")
        Optional<Boolean> waiting,

        @Schema(description = "Not in a certificate's check: the keys that have transferred the item or given it up")
        Optional<List<String>> handedOnBy,

        @Schema(description = "Only in a certificate's check: whether its owner still has the item")
        Optional<Boolean> holds) {

    @Schema(description = "The brand has marked the registration as disputed; times are milliseconds since 1970")
    public record DisputeMark(
            long since,

            @Schema(description = "Missing if a sale backs the registration")
            Optional<Long> voidableFrom) {}
}
