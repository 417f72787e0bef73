package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How areas lie in each other. An area is a country ({@code ES}), one of its regions ({@code ES-CT}), a part of a region ({@code ES-B}), one of
 * the {@link AdministrativeDivisions} below them, or {@code *} for everywhere.
 */
public final class AreaHierarchy {
    /** The chain takes only codes in the form of a region, so an entry that knows only its country has this ending, which ISO 3166-2 does not use. */
    private static final String ANYWHERE = "-ZZZ";

    private AreaHierarchy() {}

    /** The code as an entry of the chain has it: {@code FR} becomes {@code FR-ZZZ}. */
    public static String onChain(String area) {
        return Countries.known(area) ? area + ANYWHERE : area;
    }

    /** The reverse of {@link #onChain}. */
    public static String fromChain(String code) {
        return code.endsWith(ANYWHERE) ? country(code) : code;
    }

    /** The ISO 3166-1 code; "" and "*" stay as they are. */
    public static String country(String area) {
        return area.length() > 2 ? area.substring(0, 2) : area;
    }

    /** The ISO 3166 area in which a division lies, or in which the town of a radius lies; any other area stays as it is. */
    public static String region(String area) {
        return AdministrativeDivisions.chinese(area)
                .map(division -> division.province().code())
                .or(() -> TownArea.of(area).map(town -> town.town().city().area()))
                .orElse(area);
    }

    /** The ISO 3166 areas that an area touches; only a radius can touch several. */
    public static List<String> regions(String area) {
        return TownArea.of(area).map(TownArea::regions).orElseGet(() -> List.of(region(area)));
    }

    /** Whether it is a known country or region. */
    public static boolean known(String area) {
        return Regions.known(area) || Countries.known(fromChain(area));
    }

    /** Whether it is a known region, or a country as {@link #onChain} writes it. */
    public static boolean knownOnChain(String code) {
        return known(code) && !Countries.known(code);
    }

    /** The region with this code or name, or else the country with this name, as an entry has it. */
    public static Optional<String> readForChain(String typed) {
        return Regions.read(typed).or(() -> Countries.named(typed).map(AreaHierarchy::onChain));
    }

    /** The text for a form's field, like "DE-HH · Hamburg, Germany", which {@link UnresolvedPlaceInput} reads back. */
    public static String asTyped(String area, Language language) {
        return fromChain(area) + " · " + Regions.name(area, language);
    }

    /** The regions in an area and around it. */
    public static List<String> overlapping(String area) {
        return Regions.codesOf(country(area))
                .filter(region -> overlap(area, region))
                .toList();
    }

    /** The code itself and the regions around it, the smallest first. */
    public static List<String> withParents(String region) {
        return Stream.iterate(region, code -> !code.isEmpty(), Regions::parent).toList();
    }

    /** Whether all of the inner area lies in the outer one; "" lies nowhere. */
    public static boolean contains(String outer, String inner) {
        String area = fromChain(outer);
        Optional<ChineseDivision> division = AdministrativeDivisions.chinese(inner);
        if (division.isPresent()) {
            return area.equals(inner) || contains(area, division.get().parentCode());
        }
        Optional<TownArea> town = TownArea.of(inner);
        if (town.isPresent()) {
            return TownArea.of(area)
                    .map(around -> around.contains(town.get()))
                    .orElseGet(() -> town.get().liesIn(area));
        }
        return !inner.isEmpty()
                && (area.equals("*")
                        || area.equals(country(inner))
                        || withParents(fromChain(inner)).contains(area)
                        || inner.equals(Countries.asRegion(area)));
    }

    /** Whether a place can be in both areas. */
    public static boolean overlap(String one, String other) {
        return contains(one, other) || contains(other, one) || reaches(one, other) || reaches(other, one);
    }

    private static boolean reaches(String radius, String area) {
        return TownArea.of(radius)
                .filter(around -> around.kilometres() > 0)
                .filter(around -> TownArea.of(area)
                        .map(town -> around.kilometresTo(town) <= around.kilometres() + town.kilometres())
                        .orElseGet(() -> overlap(around.regions(), area)))
                .isPresent();
    }

    public static boolean overlap(Collection<String> some, String other) {
        return some.stream().anyMatch(one -> overlap(one, other));
    }

    /** The region under which the cities of this one are listed, like Catalonia for the province of Barcelona; else the area itself. */
    public static String mainRegion(String area) {
        return withParents(area).stream().filter(Cities::existIn).findFirst().orElse(area);
    }

    /** These areas and the parts of their regions, sorted. Validators compare codes as texts, so only a listed part can be passed on. */
    public static List<String> withParts(Collection<String> areas) {
        return Stream.concat(
                        areas.stream(),
                        areas.stream()
                                .filter(Regions::known)
                                .flatMap(area -> Regions.codesOf(country(area))
                                        .filter(part -> withParents(part).contains(area))))
                .distinct()
                .sorted()
                .toList();
    }

    /** The reverse of {@link #withParts}. */
    public static List<String> withoutParts(List<String> areas) {
        Set<String> all = Set.copyOf(areas);
        return areas.stream()
                .filter(area -> !all.contains(Regions.parent(area)))
                .toList();
    }
}
