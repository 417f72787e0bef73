package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A consumer can state the place without a script and without a list of five thousand regions. */
class ConsumerPlaceFormTest {
    @Test
    void aCityThatIsInOneRegionOnlyIsTheAnswer() {
        assertThat(form(Language.ENGLISH, Map.of("city", " hamburg ")).candidates())
                .isNotEmpty()
                .first()
                .extracting(ConsumerPlaceForm.Candidate::link)
                .isEqualTo("/c/ABC?lang=en&region=DE-HH");
        assertThat(form(Language.ENGLISH, Map.of("city", "Villeurbanne")).onlyOne())
                .contains("/c/ABC?lang=en&division=FR-ARA.villeurbanne#top");
        assertThat(form(Language.CHINESE, Map.of("city", "上海市")).onlyOne())
                .contains("/c/ABC?lang=zh-CN&region=CN-SH#top");
    }

    @Test
    void aCityFarLargerThanItsNamesakesIsTheAnswer() {
        Map.of("Hamburg", "DE-HH", "Berlin", "DE-BE", "Paris", "FR-IDF", "London", "GB-ENG", "Guangzhou", "CN-4401")
                .forEach((city, region) -> assertThat(
                                form(Language.ENGLISH, Map.of("city", city)).onlyOne())
                        .as(city)
                        .hasValueSatisfying(link -> assertThat(link).contains("=" + region)));
    }

    @Test
    void aNameThatManyPlacesHaveGivesTheChoiceWithTheItemsCountryFirst() {
        assertThat(form(Language.ENGLISH, Map.of("city", "Washington")).onlyOne())
                .isEmpty();
        ConsumerPlaceForm valencia = new ConsumerPlaceForm(asked(Language.ENGLISH, Map.of("city", "Valencia")), "ES");
        assertThat(valencia.onlyOne()).isEmpty();
        assertThat(valencia.candidates()).hasSizeBetween(2, 8);
        assertThat(valencia.candidates())
                .extracting(ConsumerPlaceForm.Candidate::link)
                .doesNotHaveDuplicates();
        assertThat(valencia.candidates().getFirst().name()).endsWith("Spain");
    }

    @ParameterizedTest
    @CsvSource({
        "潮南区, division=CN-440514",
        "广东省汕头市潮南区, division=CN-440514",
        "河南省, region=CN-HA",
        "广州市, division=CN-4401",
        "广州, division=CN-4401",
        "北京, region=CN-BJ"
    })
    void aChineseNameOrAddressIsTheAnswer(String typed, String parameter) {
        assertThat(form(Language.CHINESE, Map.of("city", typed)).onlyOne())
                .contains("/c/ABC?lang=zh-CN&" + parameter + "#top");
    }

    @Test
    void aCountyWithANamesakeGivesTheChoice() {
        ConsumerPlaceForm form = form(Language.CHINESE, Map.of("city", "朝阳区"));
        assertThat(form.onlyOne()).isEmpty();
        assertThat(form.candidates())
                .extracting(ConsumerPlaceForm.Candidate::name)
                .containsExactlyInAnyOrder("北京市朝阳区", "吉林省长春市朝阳区");
    }

    @Test
    void aProvinceLeadsToItsCitiesUnlessItIsOne() {
        assertThat(form(Language.CHINESE, Map.of()).provinces())
                .extracting(Regions.Choice::code)
                .contains("CN-GD", "CN-BJ");
        ConsumerPlaceForm guangdong = form(Language.CHINESE, Map.of("province", "CN-GD"));
        assertThat(guangdong.onlyOne()).isEmpty();
        assertThat(guangdong.cities())
                .extracting(Regions.Choice::name)
                .hasSize(21)
                .startsWith("广州市");
        assertThat(form(Language.CHINESE, Map.of("province", "CN-BJ")).onlyOne())
                .contains("/c/ABC?lang=zh-CN&region=CN-BJ#top");
    }

    @Test
    void aPositionIsCorrectedAmongTheCitiesOfItsProvince() {
        assertThat(form(Language.CHINESE, Map.of("near", "CN-4403,CN-4419")).chooseLink())
                .isEqualTo("/c/ABC?province=CN-GD&lang=zh-CN#place");
        assertThat(form(Language.CHINESE, Map.of("near", "CN-BJ")).chooseLink())
                .isEqualTo("/c/ABC?country=CN&lang=zh-CN#place");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "22.54,114.06",
                "CN-440514",
                "CN-9999",
                "FR-ARA.lyon+50",
                "CN-4401,CN-4402,CN-4403,CN-4404,CN-4405"
            })
    void onlyAFewCitiesCanStandForAPosition(String near) {
        assertThat(form(Language.CHINESE, Map.of("near", near)).isGiven()).isFalse();
    }

    @Test
    void aCountryByItsNameLeadsToItsRegions() {
        assertThat(form(Language.ENGLISH, Map.of("city", "Germany")).onlyOne())
                .contains("/c/ABC?country=DE&lang=en#place");
        ConsumerPlaceForm germany = form(Language.ENGLISH, Map.of("country", "DE"));
        assertThat(germany.provinces())
                .extracting(Regions.Choice::code)
                .contains("DE-HH")
                .hasSize(16);
        assertThat(germany.countryName()).isEqualTo("Germany");
    }

    @Test
    void whatNobodyKnowsLeadsToTheListOfCountries() {
        ConsumerPlaceForm nowhere = form(Language.ENGLISH, Map.of("city", "Qqqqqqqq"));
        assertThat(nowhere.onlyOne()).isEmpty();
        assertThat(nowhere.isNothingFound()).isTrue();
        assertThat(nowhere.isByCountry()).isTrue();
        assertThat(nowhere.countries()).hasSizeGreaterThan(190);
        for (String wrong : new String[] {"", "de", "XX", "<script>"}) {
            assertThat(form(Language.ENGLISH, Map.of("country", wrong)).isByCountry())
                    .as(wrong)
                    .isTrue();
        }
    }

    @Test
    void beforeAnythingIsAskedTheFormIsClosed() {
        ConsumerPlaceForm form = form(Language.ENGLISH, Map.of());
        assertThat(form.isOpen()).isFalse();
        assertThat(form.candidates()).isEmpty();
        assertThat(form.isByCountry()).isFalse();
        assertThat(form.isGiven()).isFalse();
        assertThat(form(Language.ENGLISH, Map.of("region", "de-hh")).isGiven()).isTrue();
    }

    private static ConsumerPlaceForm form(Language language, Map<String, String> parameters) {
        return new ConsumerPlaceForm(asked(language, parameters), "");
    }

    private static ItemPageParameters asked(Language language, Map<String, String> parameters) {
        return ItemPageParameters.of(
                new ItemPageAddress(Optional.empty(), "ABC"),
                "http://127.0.0.1:8080",
                Texts.in(language),
                parameters::get);
    }
}
