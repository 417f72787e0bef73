package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One recorded event of the journey in a {@link Verdict}.
 *
 * @param event the certified event
 * @param city opened from its commitment, or ""
 * @param byBrand whether the brand itself recorded it; otherwise an authorised partner did
 * @param day at its place
 */
public record DatedJourneyStep(ItemJourneyStep event, String city, boolean byBrand, LocalDate day) {
    /** Whether this step of a journey is a shipment that its sender corrected at once. */
    public static boolean isTakenBack(List<DatedJourneyStep> steps, int at) {
        ItemJourneyStep event = steps.get(at).event();
        return event.act().equals("ship")
                && at + 1 < steps.size()
                && steps.get(at + 1).event().act().equals("correct")
                && steps.get(at + 1).event().author().equals(event.author());
    }

    /** What it says of the item's seal, if anything. */
    public Optional<UnsealingObservation> aboutSeal() {
        return UnsealingObservation.of(event, byBrand);
    }

    /** The division of its city, if that is a known one. */
    public Optional<String> division() {
        return city.isEmpty() ? Optional.empty() : AdministrativeDivisions.of(event.region(), city);
    }

    /** Its division or else its region; "" without a place. */
    public String area() {
        return division().orElse(AreaHierarchy.fromChain(event.region()));
    }
}
