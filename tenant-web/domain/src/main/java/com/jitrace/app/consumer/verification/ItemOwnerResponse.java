package com.jitrace.app.consumer.verification;

import com.jitrace.app.sync.readmodel.ItemOwnership;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "ItemOwner", description = "What the signed record says of an item's owner")
public record ItemOwnerResponse(
        @Schema(description = "An Ed25519 public key, in base64")
        String key,

        @Schema(description = "The entry that made the owner")
        String entry,

        @Schema(description = "Milliseconds since 1970") long since,

        @Schema(description = "The number of the owner's certificate, like 5A3F-81C0")
        String certificate,

        @Schema(description = "Whether the owner has reported the item stolen")
        boolean stolen,

        @Schema(
                description = "What backs the registration: a shop's recorded sale, or the buyer's word alone",
                enumeration = {"sale", "word"})
        String backing,

        @Schema(description = "Whether the brand has marked the registration as disputed")
        boolean disputed,

        Optional<AnnouncedOwnerKey> recovery) {

    static ItemOwnerResponse of(ItemOwnership owner) {
        return new ItemOwnerResponse(
                owner.key(),
                owner.since().entry(),
                owner.since().blockTime(),
                owner.certificate(),
                owner.stolen(),
                owner.registration().backing(),
                owner.registration().disputedAt().isPresent(),
                owner.recovery().map(recovery -> new AnnouncedOwnerKey(recovery.key(), recovery.from())));
    }

    @Schema(description = "The new key that the brand has announced")
    public record AnnouncedOwnerKey(
            @Schema(description = "An Ed25519 public key, in base64")
            String key,

            @Schema(description = "When it may take the item, in milliseconds since 1970")
            long from) {}
}
