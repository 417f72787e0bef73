package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casefacts.CheckPlace;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "Neighbouring items about which the same is known")
public record CaseItemRange(
        String batch,
        @Schema(description = "Counted from 0") int first,
        @Schema(description = "Included") int last,

        @Schema(description = "SSCC or id of their case, or empty")
        String caseNumber,

        @Schema(description = "The same for the pallet") String palletNumber,

        @Schema(description = "When they were shipped to their holder, in milliseconds since 1970")
        Optional<Long> shippedAt,

        @Schema(description = "Who shipped them, or empty") String sender,

        @Schema(description = "Who has them by the record, if that is not the alert's partner; or empty")
        String holder,

        @Schema(description = "ISO 3166-2 regions that consumers or the partner named")
        List<String> places,

        @Schema(description = "The cities and counties in them that are known, like CN-4403")
        List<String> divisions,

        @Schema(description = "Regions guessed from network addresses")
        List<String> guessedPlaces,

        @Schema(description = "The order number of that shipment")
        Optional<String> order,

        @Schema(description = "Its despatch number") Optional<String> despatch) {
    static CaseItemRange of(CaseItemGroup line) {
        return new CaseItemRange(
                line.items().ref().value(),
                line.items().first(),
                line.items().last(),
                line.caseNumber(),
                line.palletNumber(),
                Optional.of(line.shipment().at()).filter(at -> at > 0),
                line.shipment().sender(),
                line.holder(),
                regions(line, false),
                line.places().stream()
                        .map(CheckPlace::division)
                        .filter(code -> !code.isEmpty())
                        .toList(),
                regions(line, true),
                Optional.of(line.shipment().order()).filter(number -> !number.isEmpty()),
                Optional.of(line.shipment().despatch()).filter(number -> !number.isEmpty()));
    }

    private static List<String> regions(CaseItemGroup line, boolean guessed) {
        return line.places().stream()
                .filter(place -> place.guessed() == guessed)
                .map(CheckPlace::region)
                .distinct()
                .toList();
    }
}
