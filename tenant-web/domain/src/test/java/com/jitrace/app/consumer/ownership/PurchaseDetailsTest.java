package com.jitrace.app.consumer.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PurchaseDetailsTest {
    private static Optional<String> recorded(String region, String city) {
        return new PurchaseDetails(region, city, LocalDate.EPOCH).publicCity();
    }

    @Test
    void anAddressIsRecordedAsItsCity() {
        assertThat(recorded("CN-GD", "广东省汕头市潮南区峡山街道1号")).contains("汕头市");
        assertThat(recorded("CN-GD", "潮南区")).contains("汕头市");
        assertThat(recorded("CN-BJ", "朝阳区")).contains("");
        assertThat(recorded("FR-ARA", "Lyon")).contains("Lyon");
        assertThat(recorded("CN-HA", "汕头市")).isEmpty();
        assertThat(recorded("CN-GD", "call 555 0100")).isEmpty();
    }

    @Test
    void eachChineseCityIsRecordedUnderANameThatLeadsBackToIt() {
        assertThat(AdministrativeDivisions.citiesIn("CN").stream().filter(AdministrativeDivisions::known))
                .hasSizeGreaterThan(333)
                .allSatisfy(city -> assertThat(recorded(AreaHierarchy.region(city), RecordedCityName.of(city))
                                .flatMap(name -> AdministrativeDivisions.of(AreaHierarchy.region(city), name)))
                        .contains(city));
    }
}
