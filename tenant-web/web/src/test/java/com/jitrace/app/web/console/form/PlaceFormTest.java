package com.jitrace.app.web.console.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.text.Language;
import org.junit.jupiter.api.Test;

class PlaceFormTest {
    private static PlaceForm typed(String region) {
        PlaceForm form = new PlaceForm();
        form.setRegion(region);
        return form;
    }

    @Test
    void aCityInTheFieldOfTheRegionGivesItsRegion() {
        assertThat(typed("Munich").where().map(PlaceInput::region)).contains("DE-BY");
        assertThat(typed("杭州").where().map(PlaceInput::region)).contains("CN-ZJ");
    }

    @Test
    void halfANameOrANameOfSeveralPlacesIsAskedBack() {
        assertThat(typed("Stuttga").unread()).isTrue();
        assertThat(typed("Springfield").unread()).isTrue();
        assertThat(typed("Springfield").meant(Language.ENGLISH)).contains("US-IL · ", "US-MO · ");
        assertThat(typed("Hessen").meant(Language.ENGLISH)).contains("DE-HE");
    }

    @Test
    void aNewCityIsNotRecordedInTheRegionOfTheLastPlace() {
        PlaceForm form = new PlaceForm();
        form.show(new PlaceInput("DE-HH", ""), Language.ENGLISH);
        form.setCity("Hamburg");
        assertThat(form.where()).contains(new PlaceInput("DE-HH", "Hamburg"));
        form.setCity("Munich");
        assertThat(form.unread()).isTrue();
        assertThat(form.meant(Language.ENGLISH)).isEqualTo("DE-BY · Bavaria, Germany");
    }
}
