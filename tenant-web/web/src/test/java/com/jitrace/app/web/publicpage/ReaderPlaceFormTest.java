package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A consumer can state the place without a script and without a list of five thousand regions. */
class ReaderPlaceFormTest {
    @Test
    void aCityThatIsInOneRegionOnlyIsTheAnswer() {
        assertThat(form(Language.ENGLISH, Map.of("city", " hamburg ")).candidates())
                .isNotEmpty()
                .first()
                .extracting(ReaderPlaceForm.Candidate::link)
                .isEqualTo("/c/ABC?region=DE-HH&lang=en");
        assertThat(form(Language.ENGLISH, Map.of("city", "Villeurbanne")).onlyOne())
                .contains("/c/ABC?region=FR-ARA&lang=en#top");
        assertThat(form(Language.CHINESE, Map.of("city", "上海市")).onlyOne())
                .contains("/c/ABC?region=CN-SH&lang=zh-CN#top");
    }

    @Test
    void aCityFarLargerThanItsNamesakesIsTheAnswer() {
        Map.of("Hamburg", "DE-HH", "Berlin", "DE-BE", "Paris", "FR-IDF", "London", "GB-ENG", "广州", "CN-GD")
                .forEach((city, region) -> assertThat(
                                form(Language.ENGLISH, Map.of("city", city)).onlyOne())
                        .as(city)
                        .contains("/c/ABC?region=" + region + "&lang=en#top"));
    }

    @Test
    void aNameThatManyPlacesHaveGivesTheChoiceWithTheItemsCountryFirst() {
        assertThat(form(Language.ENGLISH, Map.of("city", "Washington")).onlyOne())
                .isEmpty();
        ReaderPlaceForm valencia = new ReaderPlaceForm(asked(Language.ENGLISH, Map.of("city", "Valencia")), "ES");
        assertThat(valencia.onlyOne()).isEmpty();
        assertThat(valencia.candidates()).hasSizeBetween(2, 8);
        assertThat(valencia.candidates())
                .extracting(ReaderPlaceForm.Candidate::link)
                .doesNotHaveDuplicates();
        assertThat(valencia.candidates().getFirst().name()).endsWith("Spain");
    }

    @Test
    void aCountryByItsNameLeadsToItsRegions() {
        assertThat(form(Language.ENGLISH, Map.of("city", "Germany")).onlyOne())
                .contains("/c/ABC?country=DE&lang=en#place");
        ReaderPlaceForm germany = form(Language.ENGLISH, Map.of("country", "DE"));
        assertThat(germany.regions())
                .extracting(Regions.Choice::code)
                .contains("DE-HH")
                .hasSize(16);
        assertThat(germany.countryName()).isEqualTo("Germany");
    }

    @Test
    void whatNobodyKnowsLeadsToTheListOfCountries() {
        ReaderPlaceForm nowhere = form(Language.ENGLISH, Map.of("city", "Qqqqqqqq"));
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
        ReaderPlaceForm form = form(Language.ENGLISH, Map.of());
        assertThat(form.isOpen()).isFalse();
        assertThat(form.candidates()).isEmpty();
        assertThat(form.isByCountry()).isFalse();
        assertThat(form(Language.ENGLISH, Map.of("region", "de-hh")).chosen()).isEqualTo("Hamburg, Germany");
    }

    private static ReaderPlaceForm form(Language language, Map<String, String> parameters) {
        return new ReaderPlaceForm(asked(language, parameters), "");
    }

    private static PageRequest asked(Language language, Map<String, String> parameters) {
        return PageRequest.of(
                new Address(Optional.empty(), "ABC"), "http://127.0.0.1:8080", Texts.in(language), parameters::get);
    }
}
