package com.jitrace.app.web.rest.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.publicpage.DetailsSection;
import com.jitrace.app.web.publicpage.ShownItems;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Warehouses and shops: their lists, their staff, the till, and what consumers see of them. */
class SitesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Sited");
    private static final TestPartner DEALER = BRAND.partner();
    private static final ApiClient ADMIN = BRAND.admin;

    private final Batch tea = BRAND.released(BRAND.product("Tea"), 4);

    @Test
    void aFileIsTakenWholeOrNotAtAllAndTwiceChangesNothing() {
        String header = "门店名称,类型,省份,城市,GLN";
        String good = "春熙路店,门店,四川,成都,4006381000017";
        assertThat(ADMIN.csv("sites/imports", header, good, "Harbour,kiosk,Atlantis,,4006381000018", good)
                        .faultsWithSubjects())
                .containsExactlyInAnyOrder(
                        "row 3, kind sites.kind-bad",
                        "row 3, gln sites.gln-bad",
                        "row 3, region sites.region-bad",
                        "row 4, name list.twice");
        assertThat(names(ADMIN)).doesNotContain("春熙路店");

        assertThat(ADMIN.csv("sites/imports", header, good).expect(200).object().getInt("added"))
                .isOne();
        JsonObject again = ADMIN.csv("sites/imports", header, good).expect(200).object();
        assertThat(again.getInt("added") + again.getInt("changed")).isZero();

        ADMIN.csv("sites/imports", "name,region,gln", "春熙路旗舰店,CN-SC,4006381000017")
                .expect(200);
        assertThat(ADMIN.list("sites"))
                .filteredOn(site -> site.getString("gln").equals("4006381000017"))
                .as("columns that a file lacks keep their values")
                .map(site -> site.getString("name") + " " + site.getString("region") + " " + site.getString("city"))
                .containsExactly("春熙路旗舰店 CN-SC 成都");
    }

    @Test
    void aChineseAddressInOneTextGivesProvinceAndCityAndAnUnclearOneItsChoices() {
        assertThat(ADMIN.csv("sites/imports", "店名,地址", "鼓楼店,鼓楼区").expect(422).text())
                .contains("CN-320106", "CN-350102");

        ADMIN.csv("sites/imports", "店名,地址", "峡山店,广东省汕头市潮南区峡山街道1号", "'@新乡店,河南省新乡市")
                .expect(200);
        ADMIN.record("sales", tea.items(0, 0).and("region", "广东汕头潮南区峡山街道1号"));

        assertThat(ADMIN.list("sites"))
                .map(site -> Stream.of("name", "region", "city", "division")
                        .map(site::getString)
                        .collect(Collectors.joining(" ")))
                .contains("峡山店 CN-GD 汕头市潮南区 CN-440514", "@新乡店 CN-HA 新乡市 CN-4107");
        JsonObject sale = tea.verdict(0).getJsonObject("sale");
        assertThat(sale.getString("region") + " " + sale.getString("city")).isEqualTo("CN-GD 汕头市潮南区");
    }

    @Test
    void aClerkSellsByOneScanWhileHisShopIsOpen() {
        DEALER.holds(tea.all());
        SignedInUser person = DEALER.organisation.anotherPerson(Role.CLERK);
        ApiClient clerk = ApiClient.of(person);
        assertThat(clerk.post("till/sales", Body.codes(tea.code(0))).faults()).containsExactly("till.no-shop");
        String shop = add(DEALER.distributor, "Weser shop", "SHOP", "Bremen");
        Body staff = Body.of("account", person.accountId()).and("site", shop);
        clerk.post("sites/staff", staff).expect(403);
        DEALER.distributor.post("sites/staff", staff).expect(204);

        clerk.record("till/sales", Body.codes(tea.code(0)));
        assertThat(tea.verdict(0).getJsonObject("sale").getString("region")).isEqualTo("DE-HB");
        assertThat(clerk.post("till/sales", Body.codes(tea.code(0))).faults()).isNotEmpty();
        clerk.record("till/returns", Body.codes(tea.code(0)));
        assertThat(tea.verdict(0)).doesNotContainKey("sale");

        DEALER.distributor.send("DELETE", "sites/" + shop).expect(204);
        assertThat(clerk.post("till/sales", Body.codes(tea.code(1))).faults()).containsExactly("till.no-shop");
    }

    @Test
    void goodsMoveBetweenSitesAndTheirStaffNamesNoPlace() {
        SignedInUser person = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String depot = add(ADMIN, "Depot", "WAREHOUSE", "Bayern");
        String outlet = add(ADMIN, "Outlet", "SHOP", "Sachsen");
        ADMIN.post("sites/staff", Body.of("account", person.accountId()).and("site", outlet))
                .expect(204);

        ADMIN.record("transfers", tea.items(0, 1).and("site", depot));
        ApiClient.of(person).record("transfers", tea.items(0, 0));
        ApiClient.of(person).record("sales", tea.items(0, 0));

        assertThat(Reply.rows(tea.verdict(1), "journey").getLast().getString("region"))
                .isEqualTo("DE-BY");
        assertThat(tea.verdict(0).getJsonObject("sale").getString("region")).isEqualTo("DE-SN");
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void consumersSeeTheShopsThatMaySellThereToday() {
        TestPartner north = BRAND.newPartner("North");
        north.authorise(TestPartner.scope("receive", "sell"));
        add(north.distributor, "Alster shop", "SHOP", "Hamburg");
        add(north.distributor, "Alster depot", "WAREHOUSE", "Hamburg");
        add(north.distributor, "Isar shop", "SHOP", "Bayern");
        ADMIN.post("sites", site("Elbe kiosk", "SHOP", "Hamburg").and("partner", north.party))
                .expect(200);
        north.holds(tea.all());

        assertThat(sellers()).containsExactly("Alster shop", "Elbe kiosk");
        assertThat(names(ADMIN)).contains("Alster shop").doesNotContain("Alster depot");
        assertThat(names(north.distributor)).contains("Elbe kiosk");

        north.revokeAll();
        assertThat(sellers()).isEmpty();
    }

    @Test
    void anotherOrganisationNeitherSeesNorChangesNorUsesASite() {
        String shop = add(ADMIN, "Flagship", "SHOP", "Berlin");
        String theirs = add(DEALER.distributor, "Corner", "SHOP", "Berlin");
        ApiClient stranger = TestBrand.shared().admin;

        assertThat(names(stranger)).doesNotContain("Flagship", "Corner");
        assertThat(names(DEALER.distributor)).doesNotContain("Flagship");
        stranger.send("DELETE", "sites/" + shop).expect(404);
        ADMIN.send("DELETE", "sites/" + theirs).expect(404);
        assertThat(stranger.post("sites", site("Mine", "SHOP", "Berlin").and("id", shop))
                        .faults())
                .containsExactly("sites.unknown");
        assertThat(stranger.post("sites", site("Mine", "SHOP", "Berlin").and("partner", DEALER.party))
                        .faults())
                .containsExactly("sites.partner-bad");
        ADMIN.post(
                        "sites/staff",
                        Body.of(
                                        "account",
                                        DEALER.organisation
                                                .person(Role.DISTRIBUTOR)
                                                .accountId())
                                .and("site", shop))
                .expect(404);
        assertThat(ADMIN.post("sales", tea.items(0, 0).and("site", theirs)).problem(400))
                .isEqualTo("PLACE");
    }

    private List<String> sellers() {
        return ShownItems.page(tea, 0).detailsSection().sellers().stream()
                .map(DetailsSection.Seller::name)
                .toList();
    }

    private static Body site(String name, String kind, String region) {
        return Body.of("name", name).and("kind", kind).in(region);
    }

    private static String add(ApiClient who, String name, String kind, String region) {
        return who.post("sites", site(name, kind, region))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
    }

    private static List<String> names(ApiClient who) {
        return who.list("sites").stream().map(site -> site.getString("name")).toList();
    }
}
