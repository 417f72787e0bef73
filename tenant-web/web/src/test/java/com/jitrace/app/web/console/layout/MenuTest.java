package com.jitrace.app.web.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.insight.stock.OrganisationFeaturesInUseQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MenuTest {
    private static final OrganisationFeaturesInUseQueries.Profile ALL = new OrganisationFeaturesInUseQueries.Profile(
            true, true, true, true, true, true, ZoneOffset.UTC, Set.of(OptionalBrandFeature.values()));

    private static SignedInUser with(Role... roles) {
        return new SignedInUser("a".repeat(32), "b".repeat(32), "A person", "A company", Set.of(roles));
    }

    private static List<String> pages(SignedInUser who) {
        return Menu.of(who, ALL).stream()
                .flatMap(section -> section.pages().stream())
                .toList();
    }

    @Test
    void aBrandUserHasTheEntriesOfAnAdministratorWithoutPartners() {
        assertThat(Menu.of(with(Role.BRAND_ADMIN), ALL))
                .extracting(Menu.Section::name)
                .containsExactly("overview", "alerts", "products", "codes", "goods", "partners", "settings");
        assertThat(Menu.of(with(Role.BRAND_USER), ALL))
                .extracting(Menu.Section::name)
                .containsExactly("overview", "alerts", "products", "codes", "goods", "settings");
    }

    @Test
    void aBrandThatWorksForAnotherKeepsItsAlertsAndFindsThatWorkUnderPartners() {
        List<Menu.Section> menu = Menu.of(with(Role.BRAND_ADMIN, Role.SUPPLIER, Role.DISTRIBUTOR), ALL);

        assertThat(menu).extracting(Menu.Section::name).endsWith("partners", "settings");
        assertThat(menu.get(5).pages()).contains("supplies", "questions");
        assertThat(pages(with(Role.BRAND_ADMIN))).doesNotContain("supplies", "partrecords", "deliveries", "questions");
    }

    @Test
    void anyRolesTogetherGiveAtMostSevenEntriesAndEachPageOnce() {
        for (int bits = 1; bits < 1 << Role.values().length; bits++) {
            int chosen = bits;
            Role[] roles = IntStream.range(0, Role.values().length)
                    .filter(i -> (chosen >> i & 1) == 1)
                    .mapToObj(i -> Role.values()[i])
                    .toArray(Role[]::new);
            assertThat(Menu.of(with(roles), ALL))
                    .hasSizeLessThanOrEqualTo(7)
                    .allMatch(section -> Texts.in(Language.ENGLISH).has("menu." + section.name()));
            assertThat(pages(with(roles)))
                    .doesNotHaveDuplicates()
                    .allMatch(page -> Texts.in(Language.ENGLISH).has("nav." + page))
                    .containsAll(Arrays.stream(roles)
                            .flatMap(role -> pages(with(role)).stream())
                            // the top bar has these for everybody
                            .filter(page -> !Set.of("account", "security").contains(page))
                            .toList());
        }
    }

    @Test
    void aClerkBeginsAtTheGateAndAnAuditorAtTheSearch() {
        assertThat(Menu.start(with(Role.CLERK), OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .isEqualTo("/console/receive.xhtml");
        assertThat(Menu.start(with(Role.AUDITOR), OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .isEqualTo("/console/search.xhtml");
        assertThat(Menu.start(with(Role.CLERK, Role.DISTRIBUTOR), OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .isEqualTo("/console/home.xhtml");
    }

    @Test
    void aBrandWithoutPartsSeesNoGatesBillsAndAssemblyAndAShopsClerkBeginsAtTheTill() {
        assertThat(Menu.of(with(Role.BRAND_ADMIN), OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .flatMap(Menu.Section::pages)
                .contains("partners", "recalls")
                .doesNotContain("gates", "bill", "assemble", "receive", "parts", "sell");
        assertThat(Menu.of(
                        with(Role.CLERK),
                        new OrganisationFeaturesInUseQueries.Profile(
                                false, false, true, false, false, false, ZoneOffset.UTC, Set.of())))
                .flatMap(Menu.Section::pages)
                .startsWith("sell")
                .doesNotContain("receive", "assemble");
    }

    @Test
    void aNewBrandHasNineteenTabsAndFindsEachOtherPageDescribed() {
        SignedInUser admin = with(Role.BRAND_ADMIN, Role.BRAND_USER);
        assertThat(Menu.start(admin, OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .isEqualTo("/console/start.xhtml");
        assertThat(Menu.of(admin, OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .flatMap(Menu.Section::pages)
                .hasSize(19);
        assertThat(Menu.withoutTabs(admin, OrganisationFeaturesInUseQueries.Profile.PLAIN))
                .flatMap(Menu.Section::pages)
                .contains("lots", "parts", "tags")
                .allMatch(page -> Texts.in(Language.ENGLISH).has("features." + page));
    }

    @Test
    void aTabComesWithItsFirstUseAndWhileItsPageIsOpen() {
        OrganisationFeaturesInUseQueries.Profile withLots = new OrganisationFeaturesInUseQueries.Profile(
                false, false, false, false, false, false, ZoneOffset.UTC, Set.of(OptionalBrandFeature.LOTS));
        assertThat(Menu.at("tags", with(Role.BRAND_USER), withLots))
                .flatMap(Menu.Section::pages)
                .contains("lots", "tags")
                .doesNotContain("passports");
    }
}
