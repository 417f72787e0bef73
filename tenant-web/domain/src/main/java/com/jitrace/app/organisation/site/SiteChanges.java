package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.TypedPlace;
import com.jitrace.app.organisation.partner.Partner;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns forms into the changes of one organisation's list. A form means a known site when it has its GLN, or its name at its place. */
final class SiteChanges {
    private final Supplier<String> newId;
    private final Map<String, String> partiesByName = new HashMap<>();
    private final Map<String, Site> byKey = new HashMap<>();
    private final Map<String, Site> byGln = new HashMap<>();
    private final Map<String, Site> byId = new HashMap<>();
    private final Map<TypedPlace, Optional<String>> regions = new HashMap<>();
    private final Map<String, Integer> lines = new LinkedHashMap<>();
    private final List<Site> changed = new ArrayList<>();
    private final List<FieldFault> faults = new ArrayList<>();
    private int added;

    /** @param known those that the organisation can edit */
    SiteChanges(List<Site> known, List<Partner> partners, Supplier<String> newId) {
        this.newId = newId;
        known.forEach(this::remember);
        for (Partner partner : partners) {
            partiesByName.put(Spelling.fold(partner.name()), partner.partyId());
            partiesByName.put(partner.partyId(), partner.partyId());
        }
    }

    private void remember(Site site) {
        byId.put(site.id(), site);
        byKey.put(site.key(), site);
        if (!site.gln().isEmpty()) {
            byGln.put(site.gln(), site);
        }
    }

    /**
     * @param id of the site to change; "" to find it by the form
     * @param missing the fields about which the form says nothing, so that a known site keeps them
     */
    void add(int line, String id, SiteForm form, Set<String> missing) {
        read(line, form).ifPresent(typed -> {
            Optional<Site> known = Optional.ofNullable(
                    id.isEmpty() ? byGln.getOrDefault(typed.gln(), byKey.get(typed.key())) : byId.get(id));
            Site site = known.map(old -> over(old, typed, missing)).orElseGet(() -> typed.withId(newId.get()));
            Optional<FieldFault> fault =
                    !id.isEmpty() && known.isEmpty() ? Optional.of(FieldFault.of("", "sites.unknown")) : clash(site);
            if (fault.isPresent()) {
                faults.add(fault.get().inLine(line));
                return;
            }
            lines.put(site.id(), line);
            if (!known.equals(Optional.of(site))) {
                added += known.isEmpty() ? 1 : 0;
                changed.add(site);
                remember(site);
            }
        });
    }

    private static Site over(Site old, Site typed, Set<String> missing) {
        return new Site(
                old.id(),
                missing.contains("partner") ? old.party() : typed.party(),
                missing.contains("kind") ? old.kind() : typed.kind(),
                typed.name(),
                typed.region(),
                missing.contains("city") ? old.city() : typed.city(),
                missing.contains("gln") ? old.gln() : typed.gln(),
                missing.contains("link") ? old.link() : typed.link(),
                false,
                true);
    }

    private Optional<FieldFault> clash(Site site) {
        if (lines.containsKey(site.id())) {
            return Optional.of(FieldFault.of("name", "list.twice", String.valueOf(lines.get(site.id()))));
        }
        return Stream.of(byKey.get(site.key()), byGln.get(site.gln()))
                .filter(other -> other != null && !other.id().equals(site.id()))
                .findFirst()
                .map(other -> FieldFault.of("name", "sites.taken", other.name()));
    }

    private Optional<Site> read(int line, SiteForm form) {
        List<FieldFault> found = form.faults();
        Optional<String> region = regions.computeIfAbsent(form.place(), TypedPlace::certain);
        String party = form.partner().isEmpty() ? "" : partiesByName.get(Spelling.fold(form.partner()));
        if (region.isEmpty()) {
            found.add(FieldFault.of("region", "sites.region-bad", (form.region() + " " + form.city()).strip()));
        }
        if (party == null) {
            found.add(FieldFault.of("partner", "sites.partner-bad", form.partner()));
        }
        found.forEach(fault -> faults.add(fault.inLine(line)));
        return party == null || !found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Site(
                        "",
                        party,
                        form.knownKind().orElseThrow(),
                        form.name(),
                        region.orElseThrow(),
                        form.city(),
                        form.gln(),
                        form.link(),
                        false,
                        true));
    }

    List<Site> changed() {
        return changed;
    }

    ListOutcome outcome(List<Sentence> notes) {
        if (faults.isEmpty() && byId.size() > ManagingSites.SITES_MAX) {
            return ListOutcome.NotStored.of("", "sites.too-many", ManagingSites.SITES_MAX);
        }
        return faults.isEmpty()
                ? new ListOutcome.Stored(List.copyOf(lines.keySet()), added, changed.size() - added, notes)
                : new ListOutcome.NotStored(faults);
    }
}
