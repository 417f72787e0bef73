package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns forms into the changes of one organisation's list. A form means a known site when it has its GLN, or its name at its place and no other GLN. */
final class SiteChangePlanner {
    record SiteChange(Optional<Site> before, Site after) {}

    private record Place(String region, String city) {}

    /** Finding similar names takes milliseconds, so a long file gets choices only for its first faults. */
    private static final int FAULTS_WITH_CHOICES_MAX = 100;

    private final Supplier<String> newId;

    private final Map<String, Set<String>> idsByKey = new HashMap<>();
    private final Map<String, Site> byGln = new HashMap<>();
    private final Map<String, Site> byId = new HashMap<>();
    private final Map<UnresolvedPlaceInput, Optional<Place>> places = new HashMap<>();
    private final Map<String, Integer> lines = new LinkedHashMap<>();
    private final List<Site> changed = new ArrayList<>();
    private final List<FieldFault> faults = new ArrayList<>();
    private final PartnerDirectory partners;
    private int added;

    /** @param known those that the organisation can edit */
    SiteChangePlanner(List<Site> known, PartnerDirectory partners, Supplier<String> newId) {
        this.newId = newId;
        known.forEach(this::remember);
        this.partners = partners;
    }

    private void remember(Site site) {
        byId.put(site.id(), site);
        idsByKey.computeIfAbsent(site.key(), key -> new HashSet<>()).add(site.id());
        if (!site.gln().isEmpty()) {
            byGln.put(site.gln(), site);
        }
    }

    /** @param id of the site to change; "" to find it by the form */
    void addForm(String id, SiteForm form) {
        if (!id.isEmpty() && !byId.containsKey(id)) {
            faults.add(FieldFault.of("", "sites.unknown"));
            return;
        }
        read(0, form).ifPresent(typed -> {
            Optional<Site> known = Optional.ofNullable(byId.get(id)).or(() -> meantBy(typed));
            accept(0, known, typed.withId(known.map(Site::id).orElseGet(newId)));
        });
    }

    /** A known site keeps what the row leaves empty. The result is empty after a fault. */
    Optional<SiteChange> addRow(int line, SiteForm row) {
        SiteForm form =
                Optional.ofNullable(byGln.get(row.gln())).map(row::completedBy).orElse(row);
        return read(line, form).flatMap(typed -> {
            // a release stored the city as its column had it, and none for an address in the region's column
            Optional<Site> known = meantBy(typed).or(() -> meantBy(typed.withCity(form.city())));
            return accept(
                    line, known, known.map(old -> over(old, typed, form)).orElseGet(() -> typed.withId(newId.get())));
        });
    }

    private Optional<Site> meantBy(Site typed) {
        return Optional.ofNullable(byGln.get(typed.gln()))
                .or(() -> Optional.of(namesakes(typed).toList())
                        .filter(all -> all.size() == 1)
                        .map(List::getFirst));
    }

    /** A chain's branches in one city differ only in their GLNs. */
    private Stream<Site> namesakes(Site site) {
        return idsByKey.getOrDefault(site.key(), Set.of()).stream()
                .flatMap(id -> Stream.ofNullable(byId.get(id)))
                .filter(other -> site.gln().isEmpty() || other.gln().isEmpty());
    }

    private Optional<SiteChange> accept(int line, Optional<Site> known, Site site) {
        Optional<FieldFault> fault = clash(site);
        if (fault.isPresent()) {
            faults.add(fault.get().inLine(line));
            return Optional.empty();
        }
        lines.put(site.id(), line);
        if (!known.equals(Optional.of(site))) {
            added += known.isEmpty() ? 1 : 0;
            changed.add(site);
            remember(site);
        }
        return Optional.of(new SiteChange(known, site));
    }

    private static Site over(Site old, Site typed, SiteForm row) {
        return new Site(
                old.id(),
                row.partner().isEmpty() ? old.party() : typed.party(),
                row.kind().isEmpty() ? old.kind() : typed.kind(),
                SpellingNormaliser.keeping(old.name(), typed.name()),
                typed.region(),
                typed.city().isEmpty() ? old.city() : typed.city(),
                row.gln().isEmpty() ? old.gln() : typed.gln(),
                row.link().isEmpty() ? old.link() : typed.link(),
                false,
                true);
    }

    private Optional<FieldFault> clash(Site site) {
        if (lines.containsKey(site.id())) {
            return Optional.of(FieldFault.of("name", "list.twice", String.valueOf(lines.get(site.id()))));
        }
        return Stream.concat(namesakes(site), Stream.ofNullable(byGln.get(site.gln())))
                .filter(other -> !other.id().equals(site.id()))
                .findFirst()
                .map(other -> FieldFault.of("name", "sites.taken", other.name()));
    }

    /** "" for an own site. */
    String partnerOf(Site site) {
        return partners.find(site.party())
                .map(PartnerDirectoryEntry::name)
                .orElse(site.party().value());
    }

    private Optional<Site> read(int line, SiteForm form) {
        List<FieldFault> found = form.faults();
        Optional<Place> place = places.computeIfAbsent(
                form.place(), typed -> typed.certain().map(region -> new Place(region, typed.recordedCity())));
        List<PartnerDirectoryEntry> meant = partners.called(form.partner());
        PartyId party = form.partner().isEmpty()
                ? PartyId.NONE
                : meant.size() == 1 ? meant.getFirst().party() : null;
        if (place.isEmpty()) {
            found.add(placeFault(form));
        }
        if (party == null) {
            found.add(FieldFault.of(
                    "partner", meant.isEmpty() ? "sites.partner-bad" : "tiers.file-unclear", form.partner()));
        }
        found.forEach(fault -> faults.add(fault.inLine(line)));
        return party == null || !found.isEmpty()
                ? Optional.empty()
                : Optional.of(new Site(
                        "",
                        party,
                        form.knownKind().orElseThrow(),
                        form.name(),
                        place.orElseThrow().region(),
                        place.orElseThrow().city(),
                        form.gln(),
                        form.link(),
                        false,
                        true));
    }

    private FieldFault placeFault(SiteForm form) {
        String typed = (form.region() + " " + form.city() + " " + form.country()).strip();
        UnresolvedPlaceInput place = form.place();
        return faults.size() >= FAULTS_WITH_CHOICES_MAX || place.choices().isEmpty()
                ? FieldFault.of("region", "sites.region-bad", typed, "")
                : FieldFault.of(
                        "region",
                        "sites.region-bad",
                        typed,
                        BilingualText.by(language ->
                                Texts.in(language).say("sites.region-choices", place.choicesAsTyped(language))));
    }

    List<Site> changed() {
        return changed;
    }

    SaveResult outcome() {
        if (faults.isEmpty() && byId.size() > SiteService.SITES_MAX) {
            return SaveResult.NotStored.of("", "sites.too-many", SiteService.SITES_MAX);
        }
        return faults.isEmpty()
                ? new SaveResult.Stored(List.copyOf(lines.keySet()), added, changed.size() - added, List.of())
                : new SaveResult.NotStored(faults);
    }
}
