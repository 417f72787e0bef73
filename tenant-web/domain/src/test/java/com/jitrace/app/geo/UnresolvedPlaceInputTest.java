package com.jitrace.app.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnresolvedPlaceInputTest {
    @ParameterizedTest
    @CsvSource({
        "Hessen,,DE-HE",
        "Bayern,Landshut,DE-BY",
        "Piemonte,,IT-21",
        "广东省,,CN-GD",
        "Muenchen,,DE-BY",
        "Limburg,Maastricht,NL-LI",
        ",Torino,IT-21",
        ",Bombay,IN-MH",
        ",Warszawa,PL-14",
        ",Lyon,FR-ARA",
        "Limburg,,",
        ",Moskva,",
        ",Straßburg,",
        ",Landsh,",
        "China,,CN",
        "France,,FR",
        "Espagne,,ES",
        "France,Chartres,FR-CVL",
        ",Toulouse,FR-OCC",
        ",Rostock,DE-MV",
        "Madrid,,ES-MD",
        "FL,Miami,US-FL",
        ",'Paris, France',FR-IDF",
        "'Miami, FL, US',,US-FL",
        "West,Köln,",
        "Süd,München,",
        "West,,",
        "Bayern,Köln,",
        "朝阳,北京,CN-BJ",
        "北京,朝阳,CN-BJ",
        "FR-ZZZ · France,,FR",
        "BY,,",
        "DE-XX,,",
        "NRW,,"
    })
    void aPlaceIsCertainOrAQuestion(@Nullable String region, @Nullable String city, @Nullable String code) {
        assertThat(new UnresolvedPlaceInput(Objects.toString(region, ""), Objects.toString(city, "")).certain())
                .isEqualTo(Optional.ofNullable(code));
    }

    @ParameterizedTest
    @CsvSource({
        "West,Köln,Germany,DE-NW",
        "Süd,München,Deutschland,DE-BY",
        "FL,Miami,USA,US-FL",
        ",Paris,France,FR-IDF",
        ",,FR,FR",
        ",London,UK,GB-ENG",
        "Barcelona,Barcelona,ES,ES-B",
        ",Oranjestad,Aruba,AW",
        "BY,Köln,DE,",
        ",Köln,France,",
        "DE-HH,,France,",
        ",Springfield,US,",
        ",Lyon,Atlantis,"
    })
    void aCountrySettlesThePlaceOrContradictsIt(
            @Nullable String region, @Nullable String city, String country, @Nullable String code) {
        assertThat(new UnresolvedPlaceInput(Objects.toString(region, ""), Objects.toString(city, ""), country)
                        .certain())
                .isEqualTo(Optional.ofNullable(code));
    }

    /** The file says how the list was made. */
    @Test
    void theLargestCitiesLeadToTheirRegionOrToAQuestionInEachLanguage() throws IOException {
        List<String> wrong = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        try (InputStream in =
                Objects.requireNonNull(UnresolvedPlaceInputTest.class.getResourceAsStream("largest-cities.txt"))) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(";"))
                    .forEach(city -> Arrays.stream(city).skip(1).forEach(name -> {
                        UnresolvedPlaceInput place = new UnresolvedPlaceInput("", name);
                        place.certain()
                                .filter(region -> !region.equals(city[0]))
                                .ifPresent(region -> wrong.add(name + " " + region));
                        counts.merge(
                                place.certain().isPresent()
                                        ? "certain"
                                        : place.candidates().contains(city[0]) ? "offered" : "asked",
                                1,
                                Integer::sum);
                    }));
        }
        System.out.println("names of the largest cities: " + counts);
        assertThat(wrong).isEmpty();
        assertThat(counts.getOrDefault("certain", 0) + counts.getOrDefault("offered", 0))
                .isGreaterThan(400);
    }
}
