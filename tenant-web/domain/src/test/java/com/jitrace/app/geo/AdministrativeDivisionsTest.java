package com.jitrace.app.geo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.text.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdministrativeDivisionsTest {

    /** The official list has these four cities, which have no counties, as their own counties. */
    private static final List<String> WITHOUT_COUNTIES = List.of("广东省东莞市东莞市", "广东省中山市中山市", "海南省儋州市儋州市", "甘肃省嘉峪关市嘉峪关市");

    @Test
    void eachOfficialCountyAddressResolves() {
        List<ChineseDivision> counties =
                ChineseDivision.all().filter(ChineseDivision::isCounty).toList();
        assertThat(counties.size() + WITHOUT_COUNTIES.size()).isEqualTo(2_978);
        assertThat(WITHOUT_COUNTIES.stream().flatMap(address -> new UnresolvedPlaceInput(address, "").area().stream()))
                .containsExactly("CN-4419", "CN-4420", "CN-4604", "CN-6202");
        List<String> wrong = new ArrayList<>();
        for (ChineseDivision county : counties) {
            String province = county.province().name();
            String address = Regions.name(county.code(), Language.CHINESE);
            for (UnresolvedPlaceInput place : List.of(
                    new UnresolvedPlaceInput(address, ""),
                    new UnresolvedPlaceInput("", address + "人民路1号"),
                    new UnresolvedPlaceInput(province, county.chineseInProvince(), "中国"))) {
                if (!place.area().equals(Optional.of(county.code()))) {
                    wrong.add(place + " " + place.area());
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void noNameLandsInAnotherProvince() {
        List<String> wrong = new ArrayList<>();
        List<ChineseDivision> all = ChineseDivision.all().toList();
        long certain = 0;
        for (ChineseDivision division : all) {
            String province = division.province().code();
            for (UnresolvedPlaceInput place : List.of(
                    new UnresolvedPlaceInput(division.name(), ""), new UnresolvedPlaceInput("", division.name()))) {
                certain += place.certain().isPresent() ? 1 : 0;
                if (!place.certain().orElse(province).equals(province)
                        || (place.certain().isEmpty()
                                && division.name().length() > 2
                                && !place.choices().contains(division.code()))) {
                    wrong.add(place + " " + place.certain());
                }
            }
            Regions.read(division.name()).filter(code -> !code.equals(province)).ifPresent(wrong::add);
            AreaListInput.read(division.name()).codes().stream()
                    .filter(code -> !code.equals(division.code()))
                    .forEach(code -> wrong.add(division.name() + " " + code));
        }
        System.out.println("official names alone: " + certain / 2 + " of " + all.size() + " are certain");
        assertThat(wrong).isEmpty();
        assertThat(certain / 2).isGreaterThan(3_200);
    }

    @ParameterizedTest
    @CsvSource({
        "河南省,,CN-HA,",
        "河南省,新乡市,CN-4107,新乡市",
        ",广州市,CN-4401,广州市",
        ",海宁市,CN-330481,海宁市",
        "四川省/成都市/武侯区,,CN-510107,成都市武侯区",
        "中国 广东 汕头,,CN-4405,汕头市",
        "广东汕头潮南区峡山街道1号,,CN-440514,汕头市潮南区",
        "广东省,广东省汕头市金平区长平路1号,CN-440511,汕头市金平区",
        "广东省潮阳市,,CN-440513,汕头市潮阳区",
        "北京市市辖区朝阳区,,CN-110105,朝阳区",
        "重庆市/县/城口县,,CN-500229,城口县",
        "湖北省省直辖县级行政区划仙桃市,,CN-429004,仙桃市",
        "湖北恩施州,,CN-4228,恩施土家族苗族自治州",
        "广东省东莞市东城区,,CN-4419,东莞市",
        "广东省中山路5号,,CN-GD,",
        "Zhejiang,永康市,CN-330784,永康市",
        "CN-GD,Shantou,CN-4405,Shantou",
        "CN-GD,'Chaonan, Shantou',CN-440514,'Chaonan, Shantou'",
        "CN-GD · 广东省,廣州,CN-4401,廣州",
        "CN-440514 · 广东省汕头市潮南区,,CN-440514,汕头市潮南区",
        "CN-4405,潮南区,CN-440514,潮南区",
        ",西安,CN-6101,西安",
        "海南区,,CN-150303,乌海市海南区",
        "上海,上海,CN-SH,上海",
        "Lyon,,FR-ARA.lyon,Lyon",
        "Bayern,Muenchen,DE-BY.munich,Muenchen",
        "京畿道,广州市,KR-41.gwangju,广州市",
        "广东省长沙市,,,",
        "广东省,Köln,,",
        "南京路100号,,,",
        "东区,,,",
        ",朝阳,,",
        ",鼓楼区,,",
        ",大田,,"
    })
    void anAddressGivesItsFinestAreaOrAQuestion(
            @Nullable String region, @Nullable String city, @Nullable String area, @Nullable String recorded) {
        UnresolvedPlaceInput place = new UnresolvedPlaceInput(Objects.toString(region, ""), Objects.toString(city, ""));
        assertThat(place.area()).isEqualTo(Optional.ofNullable(area));
        if (area != null) {
            assertThat(place.recordedCity()).isEqualTo(Objects.toString(recorded, ""));
        }
    }

    @Test
    void aMunicipalityOrProvinceIsProposedBeforeItsParts() {
        assertThat(List.of("北京", "上海", "重庆市", "广东"))
                .map(typed -> AdministrativeDivisions.proposals(typed).getFirst())
                .containsExactly("CN-BJ", "CN-SH", "CN-CQ", "CN-GD");
    }

    @Test
    void aQuestionHasItsChoices() {
        assertThat(new UnresolvedPlaceInput("", "朝阳区").choices()).containsExactly("CN-110105", "CN-220104");
        assertThat(new UnresolvedPlaceInput("广东省长沙市", "").choices()).containsExactly("CN-GD", "CN-4301");
        assertThat(AdministrativeDivisions.proposals("汕头"))
                .startsWith("CN-4405")
                .contains("CN-440514");
        assertThat(new UnresolvedPlaceInput("", "Springfield", "US").choices()).contains("US-IL.springfield");
    }

    @Test
    void placesAreWrittenAsTheirReadersWriteThem() {
        assertThat(Regions.withCity("Shantou", "CN-GD", Language.CHINESE)).isEqualTo("广东省汕头市");
        assertThat(Regions.withCity("汕头市潮南区", "CN-GD", Language.ENGLISH))
                .isEqualTo("Chaonan, Shantou, Guangdong, China");
        assertThat(Regions.withCity("北京", "CN-BJ", Language.CHINESE)).isEqualTo("北京市");
        assertThat(Regions.withCity("某某园区", "CN-GD", Language.CHINESE)).isEqualTo("广东省某某园区");
        assertThat(Regions.name("CN-HK", Language.CHINESE)).isEqualTo("中国香港");
        assertThat(Regions.shortName("CN-4405", Language.CHINESE)).isEqualTo("汕头市");
        assertThat(Regions.name("FR-ARA.lyon+50", Language.ENGLISH)).isEqualTo("Lyon + 50 km");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "广东省深圳市、广东省汕头市潮南区，河南省 | CN-4403 CN-440514 CN-HA",
                "汕头市全境 | CN-4405",
                "Shantou, Guangdong, China; Shenzhen | CN-4403 CN-4405",
                "Lyon + 50 km; Paris, France +30km | FR-ARA.lyon+50 FR-IDF.paris+30",
                "CN-4405, FR-ARA.lyon+50 | CN-4405 FR-ARA.lyon+50",
                "Beijing, Sichuan | CN-BJ CN-SC"
            })
    void aTerritoryCanHaveCitiesAndIsReadBackAsItIsWritten(String typed, String codes) {
        AreaListInput areas = new AreaListInput(Set.of(codes.split(" ", -1)), List.of());
        assertThat(AreaListInput.read(typed)).isEqualTo(areas);
        for (Language language : Language.CONSOLE) {
            assertThat(AreaListInput.read(AreaListInput.write(areas.codes(), language)))
                    .isEqualTo(areas);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"市中区", "汕头市潮州市", "汕头市东部", "Lyon", "Lyon + 900 km", "汕头 + 50 km"})
    void aTerritoryIsNeverGuessed(String typed) {
        assertThat(AreaListInput.read(typed)).isEqualTo(new AreaListInput(Set.of(), List.of(typed)));
    }

    @Test
    void divisionsLieInEachOther() {
        assertThat(List.of("*", "CN", "CN-GD", "CN-4405", "CN-440514"))
                .allMatch(area -> AreaHierarchy.contains(area, "CN-440514"));
        assertThat(AreaHierarchy.overlap("CN-4405", "CN-4403")).isFalse();
        assertThat(AreaHierarchy.overlap("CN-4405", "CN-GD")).isTrue();
        assertThat(AreaHierarchy.contains("CN-4405", "CN-GD")).isFalse();
        assertThat(AdministrativeDivisions.city("CN-110105")).isEqualTo("CN-BJ");
        assertThat(AdministrativeDivisions.city("CN-429004")).isEqualTo("CN-429004");
        assertThat(AdministrativeDivisions.capital("CN-GD")).contains("CN-4401");
        assertThat(AdministrativeDivisions.citiesIn("CN-GD")).hasSize(21);
        assertThat(AdministrativeDivisions.areNeighbours("CN-4405", "CN-4451")).isTrue();
        assertThat(AdministrativeDivisions.areNeighbours("CN-4405", "CN-4403")).isFalse();
        assertThat(AdministrativeDivisions.kilometres("CN-4405", "CN-4403").orElseThrow())
                .isBetween(280.0, 290.0);
    }

    @Test
    void aRadiusHasTheTownsOfItsCountryThatAreNearEnough() {
        assertThat(AreaHierarchy.contains("FR-ARA.lyon+50", "FR-ARA.vienne")).isTrue();
        assertThat(AreaHierarchy.overlap("FR-ARA.lyon+50", "FR-ARA.grenoble")).isFalse();
        assertThat(AreaHierarchy.overlap("FR-ARA.lyon+100", "FR-BFC")).isTrue();
        assertThat(AreaHierarchy.overlap("FR-ARA.lyon+50", "FR-IDF")).isFalse();
        assertThat(AreaHierarchy.regions("FR-GES.strasbourg+50")).containsExactly("FR-GES");
        assertThat(AreaHierarchy.contains("ES-B", "ES-CT.barcelona")).isTrue();
        assertThat(AreaHierarchy.overlap("ES-B", "ES-CT.girona")).isFalse();
    }

    @Test
    void aPositionGivesItsCityAndThoseThatAreAlmostAsNear() {
        assertThat(NearestTownFinder.near(22.54, 114.06)).first().isEqualTo("CN-4403");
        assertThat(NearestTownFinder.near(23.5, 116.65))
                .contains("CN-4405", "CN-4451")
                .hasSizeLessThanOrEqualTo(4);
        assertThat(NearestTownFinder.near(22.3, 114.17)).first().isEqualTo("CN-HK");
        assertThat(NearestTownFinder.near(-40, -130)).isEmpty();
        assertThat(NearestTownFinder.of("CN"))
                .extracting(NearestTownFinder.Town::city)
                .containsAll(AdministrativeDivisions.citiesIn("CN"));
        assertThat(NearestTownFinder.of("DE"))
                .extracting(NearestTownFinder.Town::city)
                .contains("DE-HH.hamburg", "FR-GES.strasbourg");
    }
}
