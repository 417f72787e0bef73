package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.packing.SsccService;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.console.input.ChoiceSource;
import com.jitrace.app.web.console.layout.HomePage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the forms for goods offer to this person: acts, addressees, the next SSCC and the last place. */
@Named
@RequestScoped
public class GoodsChoices {
    private @Nullable List<PartnerLookup.Addressee> firstAddressees;

    private final PartnerLookup partnerLookup;
    private final SsccService ssccService;
    private final LastUserPlaceService lastUserPlaceService;
    private final HomePage home;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    GoodsChoices(
            PartnerLookup partnerLookup,
            SsccService ssccService,
            LastUserPlaceService lastUserPlaceService,
            HomePage home,
            CurrentUser user,
            Clock clock) {
        this.clock = clock;
        this.partnerLookup = partnerLookup;
        this.ssccService = ssccService;
        this.lastUserPlaceService = lastUserPlaceService;
        this.home = home;
        this.user = user;
    }

    /** What this person can record for chosen rows. */
    public List<String> rowActs() {
        return Stream.of("ship", "receive", "sell", "release", "pack")
                .filter(act -> !act.equals("ship") || !firstAddressees().isEmpty())
                .filter(act -> !act.equals("release") || home.isReleasing())
                .toList();
    }

    /** The same for scanned codes. */
    public List<String> acts() {
        Stream<String> forPartners = partnerActs()
                .map(ImportableMovementKind::written)
                .filter(act -> home.isBrand() && rowActs().contains("ship"));
        return Stream.of(rowActs().stream(), Stream.of("unpack", "return"), forPartners)
                .flatMap(some -> some)
                .toList();
    }

    /** The act for a partner that takes the same values of packs as this one, or "". */
    public String forPartner(String act) {
        return partnerActs()
                .filter(one -> one.act().written().equals(act))
                .map(ImportableMovementKind::written)
                .findFirst()
                .orElse("");
    }

    private static Stream<ImportableMovementKind> partnerActs() {
        return Stream.of(ImportableMovementKind.values()).filter(ImportableMovementKind::isForPartner);
    }

    long now() {
        return clock.millis();
    }

    /** Enough of them to tell none from one and from several. */
    public List<PartnerLookup.Addressee> firstAddressees() {
        if (firstAddressees == null) {
            firstAddressees = partnerLookup.search(user.required().organisation(), "", 2);
        }
        return firstAddressees;
    }

    /** The addressees to which this organisation can ship, found by name or number. */
    public ChoiceSource addressees() {
        return (typed, countMax) -> ChoiceSource.labels(
                partnerLookup.search(user.required().organisation(), typed, countMax).stream(),
                addressee -> addressee.party().value(),
                PartnerLookup.Addressee::label);
    }

    /** Whether the brand can create an SSCC for a new unit. */
    public boolean isNumbering() {
        return home.isBrand() && ssccService.isPossible();
    }

    Optional<Sscc> nextSscc() {
        return ssccService.next();
    }

    Optional<PlaceInput> lastPlace() {
        return lastUserPlaceService.last();
    }

    void keepPlace(PlaceInput place) {
        lastUserPlaceService.keep(place);
    }
}
