package com.jitrace.app.geo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AreaListInputTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Sichuan, Chongqing | CN-CQ CN-SC",
                "四川省、重庆，德国 | CN-CQ CN-SC DE",
                "de-hh FR | DE-HH FR",
                "Hamburg, Germany | DE-HH",
                "Shantou, China | CN-4405",
                "汕头市,广东省 | CN-4405",
                "全国 | CN",
                "内蒙 | CN-NM",
                "UK | GB",
                "Espagne, Deutschland, イタリア | DE ES IT",
                "Madrid | ES-MD",
                "* | *"
            })
    void placesAreReadByNameOrCode(String typed, String codes) {
        assertThat(AreaListInput.read(typed)).isEqualTo(new AreaListInput(Set.of(codes.split(" ", -1)), List.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Sichuan, Atlantis | Atlantis",
                "Georgia | Georgia",
                "Granada | Granada",
                "Yulin | Yulin",
                "Yushu | Yushu",
                "Shantou, China, Xiamen, China | Shantou, China, Xiamen, China",
                "*, DE | *",
                "CA, AZ, CO | CA, AZ, CO",
                "DE, NY | NY"
            })
    void whatNamesNoPlaceOrSeveralIsNotGuessed(String typed, String unread) {
        assertThat(AreaListInput.read(typed).unread()).containsExactly(unread);
    }

    @Test
    void anAddressMayBeginWithItsPostcodeOrLeaveOutItsProvince() {
        assertThat(new UnresolvedPlaceInput("", "515000 广东省汕头市").area()).contains("CN-4405");
        assertThat(new UnresolvedPlaceInput("", "东莞长安镇").area()).contains("CN-4419");
        assertThat(new UnresolvedPlaceInput("", "Gannan").area()).isEmpty();
    }

    @Test
    void readingStopsAfterSomeUnknownPlaces() {
        for (String between : List.of(";", ",")) {
            assertThat(AreaListInput.read(("Atlantis" + between).repeat(60_000) + "Hamburg"))
                    .isEqualTo(new AreaListInput(Set.of(), Collections.nCopies(20, "Atlantis")));
        }
    }
}
