package com.jitrace.app.web.rest.partner;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A distiller whose dealers never sign in, until one of them does. */
@Tag("deep-rest")
class ListedPartnersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Listing");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final String HEADER = "序号,经销商编号,经销商名称,联系人,电话,地址,业务员,销售区域";

    private final Batch bottles = BRAND.released(BRAND.product("Baijiu"), 8);

    @Test
    void aDealerListMakesNoOrganisationAndASecondUploadUpdatesByNumber() {
        long organisations = APPLICATION.the(OrganisationDirectory.class).count();
        String[] first = {
            HEADER, "1,A-1,诚信烟酒（个体工商户）,联系人甲,0754-0000001,示例路1号,业务一部,广东省汕头市", "2,A-2,诚信烟酒（个体工商户）,,,,,河南省郑州市"
        };
        assertThat(upload(first).getInt("added")).isEqualTo(2);
        assertThat(APPLICATION.the(OrganisationDirectory.class).count()).isEqualTo(organisations);
        assertThat(only("A-1").getString("state")).isEqualTo("ACTIVE");
        assertThat(only("A-1").getJsonArray("territory")).hasToString("[\"CN-4405\"]");
        JsonObject again = upload(first);
        assertThat(List.of(again.getInt("added"), again.getInt("changed"))).containsExactly(0, 0);

        String party = only("A-1").getString("party");
        JsonObject second = upload(HEADER, "1,a-1,潮汕诚信酒业,,0754-0000002,,,福建省厦门市", "2,A-3,新开商行,,,,,湖南省");
        assertThat(List.of(second.getInt("added"), second.getInt("changed"))).containsExactly(1, 1);
        JsonObject changed = only("潮汕 0000002");
        assertThat(changed.getString("party")).isEqualTo(party);
        assertThat(changed.getJsonObject("details").getString("contact")).isEqualTo("联系人甲");
        assertThat(changed.getJsonArray("territory")).hasToString("[\"CN-3502\"]");
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void aListOfSuppliersAdmitsSuppliers() {
        upload("供应商编码,供应商名称,销售区域", "GYS-1,宁德电芯厂,福建省");
        assertThat(only("GYS-1").getString("name")).isEqualTo("宁德电芯厂");
        String party = only("GYS-1").getString("party");
        assertThat(ADMIN.list("partners/authorisations"))
                .filteredOn(row -> row.getString("to").equals(party))
                .singleElement()
                .satisfies(row -> assertThat(row.get("acts"))
                        .asString()
                        .contains("commission")
                        .doesNotContain("sell"));
    }

    @Test
    void aSuppliersNumberDoesNotRenameTheDealerThatHasTheSame() {
        upload(HEADER, "1,N-001,同号商行,,,,,广东省");
        assertThat(ADMIN.csv("tiers/imports", "供应商编码,供应商名称", "N-001,同号铸造厂").faults())
                .containsExactly("partners.number-taken");
        APPLICATION.settle();
        assertThat(only("N-001").getString("name")).isEqualTo("同号商行");
    }

    @Test
    void aFileWithAFaultChangesNothing() {
        upload(HEADER, "1,B-1,原名商行,,,,,广东省", "2,B-7,同名商行,,,,,广东省", "3,B-8,同名商行,,,,,广东省");
        assertThat(ADMIN.csv(
                                "tiers/imports",
                                HEADER,
                                "1,B-1,改名商行,,,,,",
                                "2,B-2,无误商行,,,,,广东省",
                                "3,b-2,重号商行,,,,,广东省",
                                "4,B-4,电话商行,,1.38E+10,,,广东省",
                                "5,B-5,区域商行,,,,,朝阳区",
                                "6,,同名商行,,,,,")
                        .faultsWithSubjects())
                .containsExactly(
                        "row 4, partner-number list.twice",
                        "row 5, phone partners.rounded",
                        "row 6, places tiers.place-bad",
                        "row 7, name tiers.file-unclear");
        APPLICATION.settle();
        assertThat(only("B-1").getString("name")).isEqualTo("原名商行");
        assertThat(ADMIN.list("tiers?q=B-2")).isEmpty();
    }

    @Test
    void anUploadNumbersAnEarlierPartnerAndRenewsWhatEndsSoonButNotWhatWasEnded() {
        String soon = ADMIN.record("tiers", dealer("到期商行").and("days", 5)).getString("party");
        String ended = ADMIN.record("tiers", dealer("终止商行").and("days", 5)).getString("party");
        ADMIN.record("tiers/" + ended + "/endings", Body.EMPTY);

        String[] file = {HEADER, "1,C-1,到期商行,,,,,", "2,C-2,终止商行,,,,,广东省"};
        upload(file);
        upload(file);

        assertThat(only("C-1").getString("party")).isEqualTo(soon);
        assertThat(daysLeft(soon)).containsExactlyInAnyOrder(4L, 364L);
        assertThat(only("C-1").getJsonArray("territory")).hasToString("[\"CN-4405\"]");
        assertThat(daysLeft(ended)).isEmpty();
        assertThat(only("C-2").getString("state")).isEqualTo("ENDED");
        assertThat(ADMIN.post("shipments", bottles.all().and("to", ended)).faults())
                .containsExactly("partners.may-not-receive");
        assertThat(ADMIN.send("POST", "tiers/" + ended + "/links").faults()).containsExactly("partners.ended-no-link");
        assertThat(ADMIN.get("work").text()).contains(soon).doesNotContain(ended);

        ADMIN.record("partners/" + ended + "/authorisations", TestPartner.scope("receive"));
        ADMIN.record("shipments", bottles.all().and("to", ended));
    }

    @Test
    void detailsAreChangedAndErasedAndNoNumberOrNameIsGivenTwice() {
        String party = ADMIN.record(
                        "tiers",
                        dealer("资料商行").and("details", Body.of("number", "D-1").and("phone", "123")))
                .getString("party");
        String other = ADMIN.record("tiers", dealer("邻家商行")).getString("party");
        assertThat(ADMIN.post("tiers", dealer("邻家 商行")).faults()).containsExactly("apply.name-taken");
        assertThat(ADMIN.post("partners/" + other + "/details", entry("邻家商行", "d-1"))
                        .faults())
                .containsExactly("partners.number-taken");
        TestBrand.shared()
                .admin
                .post("partners/" + party + "/details", entry("别家", "X"))
                .expect(404);

        ADMIN.post("partners/" + party + "/details", entry("资料酒业", "D-9")).expect(200);

        assertThat(only("资料酒业").getJsonObject("details")).hasToString("{\"number\":\"D-9\"}");
        assertThat(BRAND.user.get("search?q=D-9").text()).contains("资料酒业");
    }

    @Test
    void filesAndTheAppFindAReceiverByItsNumber() {
        upload(HEADER, "1,1-23,重名烟酒,,,,,广东省", "2,12-3,重名烟酒,,,,,广东省");
        assertThat(ADMIN.csv("imports?act=ship", "code,to", bottles.code(0) + ",重名烟酒")
                        .text())
                .doesNotContain("\"errors\":[]");
        String file = ADMIN.csv("imports?act=ship", "code,to", bottles.code(0) + ",12-3")
                .object()
                .getString("id");
        ADMIN.record("imports/" + file + "/commits", Body.EMPTY);
        assertThat(ADMIN.list("tiers?q=12-3").getFirst().getInt("items")).isEqualTo(1);
        assertThat(ADMIN.list("tiers?q=1-23").getFirst().getInt("items")).isZero();

        assertThat(ADMIN.csv("sites/imports", "门店,省份,经销商", "一号店,广东,重名烟酒").faults())
                .containsExactly("tiers.file-unclear");
        ADMIN.csv("sites/imports", "门店,省份,经销商", "一号店,广东,1-23").expect(200);
        assertThat(ADMIN.list("tiers?q=1-23").getFirst().getInt("sites")).isEqualTo(1);

        JsonObject work = ADMIN.read("work");
        assertThat(Reply.rows(work, "receivers"))
                .anyMatch(one -> one.getString("number", "").equals("12-3"));
        String again = "work?known=" + work.getString("receiversVersion");
        assertThat(ADMIN.read(again).getJsonArray("receivers")).isEmpty();
        upload(HEADER, "1,12-4,后来烟酒,,,,,广东省");
        assertThat(ADMIN.get(again).text()).contains("后来烟酒");
    }

    @Test
    void aDealerThatSignsInLaterKeepsItsPartyItsGoodsAndItsCaseLabels() {
        String party = ADMIN.record("tiers", dealer("后进商行").and("details", Body.of("number", "E-1")))
                .getString("party");
        String sscc = Sscc.withCheck("39506000000940001").value();
        ADMIN.record("packings", bottles.items(0, 3).and("sscc", sscc));
        ADMIN.record("shipments", Body.of("unit", sscc).and("to", party).and("advice", Body.of("despatch", "DN-E1")));
        TestBrand.shared().admin.send("POST", "tiers/" + party + "/links").expect(404);

        String outdated = link(ADMIN, party);
        ApiClient dealer = join(link(ADMIN, party));
        APPLICATION.settle();

        assertThat(APPLICATION.the(InvitationService.class).look(outdated)).isEmpty();
        ADMIN.send("POST", "tiers/" + party + "/links").expect(404);
        assertThat(dealer.get("despatches").text()).contains("DN-E1");
        dealer.record("receipts", Body.of("unit", sscc).in("CN-GD"));
        dealer.record("sales", bottles.items(0, 0).in("CN-GD"));
        assertThat(bottles.acts(0)).containsSubsequence("ship", "receive", "sell");
        JsonObject row = only("E-1");
        assertThat(row.getString("party") + " " + row.getBoolean("joined") + " " + row.getString("state"))
                .isEqualTo(party + " true ACTIVE");
    }

    @Test
    void aListedDealerChoosesItsSignInNameButAnInvitedColleagueDoesNot() {
        String token = link(ADMIN, ADMIN.record("tiers", dealer("金华茶业")).getString("party"));
        InvitationService invitations = APPLICATION.the(InvitationService.class);
        String password = "sorghum from the red river";

        assertThat(invitations.accept(token, "金华", password))
                .isEqualTo(new InvitationService.NotJoined("team.login-bad"));
        assertThat(invitations.accept(token, " Jinhua.Tea ", password))
                .isEqualTo(new InvitationService.Joined("jinhua.tea"));
        SignedInUser dealer =
                APPLICATION.the(AccountService.class).byLogin("jinhua.tea").orElseThrow();

        String other = link(ADMIN, ADMIN.record("tiers", dealer("兰溪茶业")).getString("party"));
        assertThat(invitations.accept(other, "jinhua.tea", password))
                .isEqualTo(new InvitationService.NotJoined("team.login-taken"));
        String colleague = invitations.invite(
                dealer.organisation(),
                new Invitee("jinhua.shop", "Shop", Set.of(Role.DISTRIBUTOR), false),
                dealer.accountId());
        assertThat(invitations.accept(colleague, "jinhua.boss", password))
                .isEqualTo(new InvitationService.Joined("jinhua.shop"));
    }

    @Test
    void aDealerIsInvitedAndSignsInUnderTheNameThatTheListHas() {
        String name = "义乌茶业（浙江）有限公司";
        String token = link(ADMIN, ADMIN.record("tiers", dealer(name)).getString("party"));
        InvitationService invitations = APPLICATION.the(InvitationService.class);
        InvitationService.Welcome welcome = invitations.look(token).orElseThrow();
        join(token);

        assertThat(welcome.organisation()).isEqualTo(name);
        assertThat(APPLICATION
                        .the(AccountService.class)
                        .byLogin(welcome.login())
                        .orElseThrow()
                        .organisationName())
                .isEqualTo(name);
        assertThat(APPLICATION.the(OrganisationDirectory.class).named(name))
                .as("nobody has checked the name, so it stays free")
                .isEmpty();
    }

    @Test
    void aDealerThatSignsInLaterChasesTakesBackAndResellsWhatTheBrandReportedForIt() {
        String party = ADMIN.record("tiers", dealer("回头商行")).getString("party");
        ADMIN.record("shipments", bottles.items(0, 2).and("to", party));
        ADMIN.record("partner-sales", bottles.items(0, 1).in("汕头市"));
        ApiClient dealer = join(link(ADMIN, party));
        BRAND.approved("recalls", bottles.items(1, 1).and("reason", "Glass").and("remedy", "Return it"));
        APPLICATION.settleAndPublish();

        assertThat(dealer.list("recalled-sales")).singleElement().matches(sale -> sale.getInt("first") == 1);
        assertThat(dealer.read("stock").getJsonArray("underWay")).isEmpty();
        dealer.record("returns", Body.codes(bottles.code(0)).in("汕头市"));
        dealer.record("sales", bottles.items(0, 0).in("汕头市"));
        APPLICATION.deliverEvents();
        assertThat(ADMIN.get("alerts").text()).doesNotContain("FOREIGN_RETURN");
    }

    @Test
    void aDistributorListsItsOwnShopsAndSeesNoDetails() {
        JsonObject admitted = ADMIN.record(
                "tiers", dealer("总代商贸").and("login", "top@listed.example").and("admits", true));
        ApiClient distributor = join(admitted.getString("token"));
        long organisations = APPLICATION.the(OrganisationDirectory.class).count();
        distributor.csv("tiers/imports", "名称,电话", "街角小店,123").expect(200);
        APPLICATION.settleAndPublish();
        String shop = only("街角小店").getString("party");
        assertThat(only("街角小店").getString("parent")).isEqualTo(admitted.getString("party"));
        assertThat(APPLICATION.the(OrganisationDirectory.class).count()).isEqualTo(organisations);
        ADMIN.post("partners/" + shop + "/details", entry("街角小店", "SECRET-1")).expect(200);

        assertThat(distributor.get("tiers").text() + distributor.get("work").text())
                .contains(shop)
                .doesNotContain("SECRET");
        assertThat(distributor.list("tiers?q=SECRET")).isEmpty();
        assertThat(distributor
                        .post("tiers", dealer("编号小店").and("details", Body.of("number", "Z")))
                        .faults())
                .containsExactly("partners.details-by-brand");
        String stranger = ADMIN.record("tiers", dealer("无关商行")).getString("party");
        ADMIN.record("shipments", bottles.all().and("to", admitted.getString("party")));
        distributor.record("receipts", bottles.all().in("CN-GD"));
        assertThat(distributor
                        .post("shipments", bottles.all().and("to", stranger).in("CN-GD"))
                        .faults())
                .containsExactly("partners.not-for-shipping");
        distributor.record("shipments", bottles.all().and("to", shop).in("CN-GD"));

        distributor.send("POST", "tiers/" + stranger + "/links").expect(404);
        join(link(distributor, shop)).record("receipts", bottles.all().in("CN-GD"));
    }

    private static JsonObject upload(String... lines) {
        JsonObject answer = ADMIN.csv("tiers/imports", lines).expect(200).object();
        APPLICATION.settleAndPublish();
        return answer;
    }

    private static Body dealer(String name) {
        return Body.of("name", name).and("preset", "DISTRIBUTOR").and("places", List.of("汕头市"));
    }

    private static Body entry(String name, String number) {
        return Body.of("name", name).and("details", Body.of("number", number));
    }

    private static JsonObject only(String text) {
        List<JsonObject> found = ADMIN.list("tiers?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static List<Long> daysLeft(String party) {
        return ADMIN.list("partners/authorisations").stream()
                .filter(row -> row.getString("to").equals(party) && !row.getBoolean("revoked"))
                .map(row -> Duration.ofMillis(row.getJsonNumber("until").longValue()
                                - APPLICATION.clock().millis())
                        .toDays())
                .toList();
    }

    private static String link(ApiClient patron, String party) {
        return patron.send("POST", "tiers/" + party + "/links")
                .expect(200)
                .object()
                .getString("token");
    }

    private static ApiClient join(String token) {
        InvitationService.Joined joined = (InvitationService.Joined)
                APPLICATION.the(InvitationService.class).accept(token, "sorghum from the red river");
        return ApiClient.of(
                APPLICATION.the(AccountService.class).byLogin(joined.login()).orElseThrow());
    }
}
