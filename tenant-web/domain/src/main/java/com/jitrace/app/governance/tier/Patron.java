package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.Areas;
import com.jitrace.app.geo.TypedAreas;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Authorise;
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
 */
public record Patron(Party party, String brand, Optional<CertifiedAuthorisation> right) {
    private static final String AUTHORISE = "authorise";

    /** Names it in a request. */
    public String id() {
        return right.map(CertifiedAuthorisation::id).orElse("");
    }

    /** The chain allows three tiers, so a partner of the second cannot hand the right to admit on. */
    public boolean canPassTheRightOn() {
        return right.map(own -> own.parent().isEmpty()).orElse(true);
    }

    /** What is wrong with the authorisation that a form asks for. */
    List<FieldFault> faults(PartnerForm form) {
        List<FieldFault> faults = new ArrayList<>();
        TypedAreas areas = TypedAreas.read(form.places());
        if (Preset.named(form.kind()).isEmpty()) {
            faults.add(FieldFault.of("kind", "tiers.kind-bad", form.kind()));
        } else if (!acts(form).contains(Preset.named(form.kind()).get().essentialAct())
                || (right.isPresent() && form.isWorkshop())) {
            faults.add(FieldFault.of("kind", "tiers.kind-beyond"));
        }
        areas.unread().forEach(word -> faults.add(FieldFault.of("places", "tiers.place-bad", word)));
        if (form.places().isBlank()
                ? right.isEmpty()
                : areas.codes().isEmpty() && areas.unread().isEmpty()) {
            faults.add(FieldFault.of("places", "tiers.no-places"));
        }
        if (right.filter(own -> !areas.codes().stream().allMatch(own::coversRegion))
                .isPresent()) {
            boolean within = areas.codes().stream()
                    .allMatch(
                            area -> right.orElseThrow().regions().stream().anyMatch(own -> Areas.contains(own, area)));
            faults.add(
                    FieldFault.of("places", within ? "tiers.place-not-listed" : "tiers.place-beyond", form.places()));
        }
        if (form.days() < 1 || form.days() > PartnerForm.DAYS_MAX) {
            faults.add(FieldFault.of("days", "tiers.days-bad", PartnerForm.DAYS_MAX));
        }
        if (form.admitsOthers() && !canPassTheRightOn()) {
            faults.add(FieldFault.of("admits", "tiers.too-deep"));
        }
        return faults;
    }

    /** For a form without faults. A partner passes on only what it has. */
    Authorise authorisation(String id, String to, PartnerForm form, long now) {
        Set<String> areas = TypedAreas.read(form.places()).codes();
        return new Authorise(
                id,
                to,
                right.map(CertifiedAuthorisation::products).orElse(List.of("*")),
                regions(areas.isEmpty() ? right.orElseThrow().regions() : areas, form),
                acts(form),
                now,
                Math.min(
                        now + Duration.ofDays(form.days()).toMillis(),
                        right.map(CertifiedAuthorisation::until).orElse(Long.MAX_VALUE)),
                right.map(CertifiedAuthorisation::id));
    }

    private List<String> regions(Collection<String> areas, PartnerForm form) {
        return (form.admitsOthers() ? Areas.withParts(areas) : areas)
                .stream()
                        .filter(area -> right.map(own -> own.coversRegion(area)).orElse(true))
                        .sorted()
                        .toList();
    }

    private List<Act> acts(PartnerForm form) {
        return Stream.concat(
                        Preset.named(form.kind()).orElseThrow().acts().stream(),
                        Stream.of(AUTHORISE).filter(act -> form.admitsOthers()))
                .filter(act -> right.map(own -> own.acts().contains(act)).orElse(true))
                .sorted()
                .map(act -> Act.valueOf(act.toUpperCase(Locale.ROOT)))
                .toList();
    }
}
