package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.governance.territory.TerritoryInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * In whose name partners are admitted: a brand, or one of its partners under an authorisation that lets it authorise others.
 *
 * @param brand the brand's name
 * @param right empty for the brand itself
 * @param territory its own under that right; "*" for the brand
 */
public record PartnerAdmitter(
        Party party, String brand, Optional<CertifiedAuthorisation> right, Set<String> territory) {
    private static final String AUTHORISE = "authorise";

    /** Names it in a request. */
    public String id() {
        return right.map(CertifiedAuthorisation::id).orElse("");
    }

    boolean isBrand() {
        return right.isEmpty();
    }

    /** The parent of its partners in the brand's directory. */
    PartyId asParent() {
        return isBrand() ? PartyId.NONE : party.id();
    }

    /** What it may know of its brand's directory. */
    PartnerDirectory partOf(PartnerDirectory whole) {
        return isBrand() ? whole : whole.partOf(party.id());
    }

    /** The chain allows three tiers, so a partner of the second cannot hand the right to admit on. */
    public boolean canPassTheRightOn() {
        return right.map(own -> own.parent().isEmpty()).orElse(true);
    }

    /** What is wrong with the authorisation that a form asks for. */
    List<FieldFault> faults(PartnerForm form) {
        List<FieldFault> faults = new ArrayList<>();
        TerritoryInput typed = TerritoryInput.read("places", form.places());
        if (AuthorisationPreset.named(form.kind()).isEmpty()) {
            faults.add(FieldFault.of("kind", "tiers.kind-bad", form.kind()));
        } else if (!acts(form)
                        .contains(AuthorisationPreset.named(form.kind()).get().essentialAct())
                || (right.isPresent() && form.isWorkshop())) {
            faults.add(FieldFault.of("kind", "tiers.kind-beyond"));
        }
        faults.addAll(typed.faults());
        if (form.places().isBlank() ? right.isEmpty() : typed.isBlank()) {
            faults.add(FieldFault.of("places", "tiers.no-places"));
        }
        if (!typed.liesIn(territory)) {
            faults.add(FieldFault.of("places", "tiers.place-beyond", form.places()));
        } else if (right.filter(own ->
                        !typed.areas().stream().map(AreaHierarchy::region).allMatch(own::coversRegion))
                .isPresent()) {
            faults.add(FieldFault.of("places", "tiers.place-not-listed", form.places()));
        }
        form.faultOfDays().ifPresent(faults::add);
        if (form.admitsOthers() && !canPassTheRightOn()) {
            faults.add(FieldFault.of("admits", "tiers.too-deep"));
        }
        return faults;
    }

    /** For a form without faults. A partner passes on only what it has. */
    AuthoriseStatement authorisation(String id, PartyId to, PartnerForm form, long now) {
        return new AuthoriseStatement(
                id,
                to.value(),
                right.map(CertifiedAuthorisation::products).orElse(List.of("*")),
                regions(TerritoryInput.regionsOf(areas(form)), form),
                acts(form),
                now,
                Math.min(
                        now + Duration.ofDays(form.days()).toMillis(),
                        right.map(CertifiedAuthorisation::until).orElse(Long.MAX_VALUE)),
                right.map(CertifiedAuthorisation::id));
    }

    /** The territory that a form without faults asks for. */
    Set<String> areas(PartnerForm form) {
        Set<String> typed = AreaListInput.read(form.places()).codes();
        return typed.isEmpty() ? territory : typed;
    }

    private List<String> regions(Collection<String> areas, PartnerForm form) {
        return (form.admitsOthers() ? AreaHierarchy.withParts(areas) : areas)
                .stream()
                        .filter(area -> right.map(own -> own.coversRegion(area)).orElse(true))
                        .sorted()
                        .toList();
    }

    private List<AuthorisableAct> acts(PartnerForm form) {
        return Stream.concat(
                        AuthorisationPreset.named(form.kind()).orElseThrow().acts().stream(),
                        Stream.of(AUTHORISE).filter(act -> form.admitsOthers()))
                .filter(act -> right.map(own -> own.acts().contains(act)).orElse(true))
                .sorted()
                .map(act -> AuthorisableAct.valueOf(act.toUpperCase(Locale.ROOT)))
                .toList();
    }
}
