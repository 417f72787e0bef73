package com.jitrace.app.geo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AreaHierarchyTest {
    @ParameterizedTest
    @CsvSource({
        "ES-CT,ES-B",
        "IT-62,IT-RM",
        "IE-L,IE-D",
        "FR-IDF,FR-75C",
        "ES,ES-B",
        "FR-ZZZ,FR-ARA",
        "HK,CN-HK",
        "*,DE"
    })
    void anAreaContainsItsPartsAndNotTheReverse(String outer, String inner) {
        assertThat(AreaHierarchy.contains(outer, inner)).isTrue();
        assertThat(AreaHierarchy.contains(inner, outer)).isFalse();
        assertThat(AreaHierarchy.overlap(inner, outer)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"ES-B,ES-GI", "ES-MD,ES-B", "FR,ES-B", "'',ES-B", "'',''"})
    void neighboursDoNotOverlap(String one, String other) {
        assertThat(AreaHierarchy.overlap(one, other)).isFalse();
    }

    @Test
    void aCityHasItsRegionAndItsProvince() {
        assertThat(Cities.partOf("IT-25", "Milano")).contains("IT-MI");
        assertThat(Cities.dominantRegion("Alicante")).contains("ES-VC");
        assertThat(AreaHierarchy.mainRegion("ES-B")).isEqualTo("ES-CT");
        assertThat(Regions.name(AreaHierarchy.onChain("FR"), Language.ENGLISH)).isEqualTo("France");
    }

    @ParameterizedTest
    @CsvSource({"FR,FR", "FR-ZZZ,FR", "CA,CA", "ES-B,ES-B"})
    void aFormReadsBackThePlaceThatItShows(String stored, String read) {
        assertThat(new UnresolvedPlaceInput(AreaHierarchy.asTyped(stored, Language.CHINESE), "").certain())
                .contains(read);
    }

    @Test
    void aCountryIsOnTheMapAndAsFarAwayAsItsNearestRegion() {
        assertThat(Cities.centre("FR-ZZZ").orElseThrow().latitude()).isBetween(45.0, 48.0);
        assertThat(ImplausibleTravel.kilometres("US-ZZZ", "US-HI")).contains(0.0);
        assertThat(ImplausibleTravel.kilometres("FR-ZZZ", "CN-SH").orElseThrow())
                .isBetween(8_500.0, 9_500.0);
        assertThat(AreaHierarchy.readForChain("France").filter(AreaHierarchy::knownOnChain))
                .contains("FR-ZZZ");
    }

    /** The table of further names has the cities from 15,000 inhabitants. */
    @Test
    void eachLargeCityHasARegionIfItsCountryHasAny() {
        List<List<String>> all = new ArrayList<>();
        CompressedTableReader.read("cities.csv.gz", fields -> all.add(List.of(fields)));
        List<List<String>> large = new ArrayList<>();
        CompressedTableReader.read("city-names.csv.gz", fields -> large.add(all.get(Integer.parseInt(fields[0]))));

        assertThat(large).hasSizeGreaterThan(20_000);
        assertThat(large)
                .filteredOn(city -> !Regions.known(city.get(1) + "-" + city.get(2)))
                .isNotEmpty()
                .allMatch(city -> Regions.of(city.get(1), Language.ENGLISH).isEmpty());
    }
}
