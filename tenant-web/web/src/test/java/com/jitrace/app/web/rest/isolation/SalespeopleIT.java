package com.jitrace.app.web.rest.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.salesperson.DealerTrade;
import com.jitrace.app.insight.salesperson.OwnDealerService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.FederatedAccountService;
import com.jitrace.app.organisation.account.PersonDirectory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.partner.DealerAssignments;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestPeople;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Anna and Ben are salespeople of one brand. Ben's dealer has "Quokka" in all that is known of it, and Anna must never read that word. */
class SalespeopleIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Texts ENGLISH = Texts.in(Language.ENGLISH);
    private static final String HEADER = "经销商编号,经销商名称,联系人,业务员,销售区域";
    private static final String SHENZHEN = "深圳市";

    /** All that is not public and still open to a salesperson. Before you add to it, show here that it keeps to their dealers. */
    private static final Set<String> OPEN = Set.of(
            "GET /api/v1/work",
            "POST /api/v1/visits",
            "POST /api/v1/visits/scans",
            "POST /api/v1/alerts/{id}/photos",
            "SERVLET /console/",
            "PAGE /console/dealers.xhtml",
            "PAGE /console/account.xhtml",
            "PAGE /console/mail.xhtml",
            "PAGE /console/factors.xhtml",
            "PAGE /console/confirm.xhtml");

    private final TestBrand brand = TestBrand.fresh("Distillery");
    private final SignedInUser admin = brand.organisation.person(Role.BRAND_ADMIN);
    private final OwnDealerService ownDealerService = APPLICATION.the(OwnDealerService.class);
    private final TeamService teamService = APPLICATION.the(TeamService.class);

    @Test
    void aSalespersonReachesNoOtherDealersDataByAnyPageOrOperation() throws IOException {
        // as a brand user, Anna had an API key and news of the other dealer
        SignedInUser former = invite("anna", "Anna", Role.BRAND_USER);
        ApiClient oldKey = ApiClient.of(former);
        Batch bottles = twoDealersWithGoods();
        long alert = visit(brand.user, "Quokka outlet", bottles.code(5));
        assertThat(oldKey.get("search?q=Quokka").text()
                        + oldKey.get("alerts/" + alert).text())
                .contains("Quokka Trading", "Quokka outlet");
        APPLICATION.as(admin, () -> teamService.changeRoles(former.accountId(), Set.of(Role.SALESPERSON)));
        SignedInUser anna =
                APPLICATION.the(AccountService.class).byId(former.accountId()).orElseThrow();

        List<String[]> rows = IsolationMatrix.rows().stream()
                .filter(row -> !row[2].equals("ANYONE"))
                .toList();
        assertThat(rows)
                .filteredOn(row -> row[2].matches(".*(SIGNED_IN|SALESPERSON).*"))
                .map(SalespeopleIT::name)
                .containsExactlyInAnyOrderElementsOf(OPEN);
        Map<String, String> ids = Map.of(
                "party",
                party("Q-1"),
                "id",
                String.valueOf(alert),
                "ref",
                bottles.ref(),
                "gtin",
                bottles.gtin(),
                "serial",
                bottles.code(5),
                "index",
                "5");
        for (ApiClient asker : List.of(ApiClient.inNewSession(anna), oldKey)) {
            assertThat(asker.get("work").expect(200).text()).contains("onlyVisits");
            for (String[] row : IsolationMatrix.rows()) {
                if (asker.equals(oldKey) && !row[1].equals("GET")) {
                    continue; // a key has the roles of its account, so its reading is enough to show that
                }
                Reply reply = ask(asker, row, ids);
                assertThat(reply.text()).as(name(row)).doesNotContain("Quokka");
                if (!row[2].equals("ANYONE") && !OPEN.contains(name(row))) {
                    assertThat(reply.status())
                            .as("%s: %s", name(row), reply.text())
                            .isIn(refusals(row));
                }
            }
            Stream.of(
                            "search?q=Quokka",
                            "notices",
                            "jobs",
                            "exports",
                            "people/keys",
                            "tiers",
                            "alerts",
                            "/epcis/events")
                    .forEach(path -> asker.get(path).expect(403));
        }
        assertThat(APPLICATION.as(
                        anna,
                        () -> List.of(ownDealerService.dealers(), ownDealerService.alerts(ENGLISH))
                                .toString()))
                .contains("Own Trading")
                .doesNotContain("Quokka");
    }

    /** The body and the parameters of an operation are read before its roles are checked. The overview leads to the salesperson's page. */
    private static List<Integer> refusals(String[] row) {
        return row[0].startsWith("/api/") ? List.of(400, 403, 404, 415) : List.of(303, 401, 403);
    }

    private static Reply ask(ApiClient asker, String[] row, Map<String, String> ids) {
        String path = Pattern.compile("\\{(\\w+)[^}]*}")
                .matcher(row[0])
                .replaceAll(name -> ids.getOrDefault(name.group(1), "1"))
                .replace("*", "events");
        path = path.startsWith("/") ? path : "/" + path;
        return row[1].matches("POST|PUT|PATCH")
                ? asker.send(row[1], path, "application/json", "{}")
                : asker.send(row[1].equals("DELETE") ? "DELETE" : "GET", path);
    }

    private static String name(String[] row) {
        return row[1] + " " + row[0];
    }

    @Test
    void aShopVisitNamesOnlyOwnDealersAndItsCaseGoesToTheOffice() {
        SignedInUser anna = invite("anna", "Anna", Role.SALESPERSON);
        SignedInUser ben = invite("ben", "Ben", Role.SALESPERSON);
        ApiClient phone = ApiClient.inNewSession(anna);
        Batch bottles = twoDealersWithGoods();

        assertThat(scan(phone, bottles.code(0))).contains("OUTSIDE", "Own Trading", "DN-Own");
        assertThat(scan(brand.user, bottles.code(5))).contains("OUTSIDE", "Quokka Trading", "DN-Quokka");
        assertThat(scan(phone, bottles.code(5)))
                .contains("OUTSIDE", "Not with one of your dealers")
                .doesNotContain("Quokka");

        long annas = visit(phone, "Corner shop", bottles.code(5));
        long bens = visit(ApiClient.inNewSession(ben), "Quokka outlet", bottles.code(0));
        assertThat(brand.user.read("alerts/" + annas).getString("partner")).isEqualTo(party("Q-1"));
        assertThat(APPLICATION
                        .as(admin, () -> APPLICATION.the(AlertQueries.class).find(annas))
                        .orElseThrow()
                        .assignee())
                .isEmpty();
        assertThat(APPLICATION.as(anna, () -> ownDealerService.alerts(ENGLISH)))
                .singleElement()
                .asString()
                .contains("Own Trading", "Shenzhen")
                .doesNotContain("Quokka");

        photo(phone, annas).expect(204);
        photo(phone, bens).expect(404);
        brand.admin
                .post(
                        "alerts/" + annas + "/decisions",
                        Body.of("words", "Looked at").and("decision", "EXPLAINED"))
                .expect(204);
        photo(phone, annas).expect(404);
    }

    @Test
    void theFileAssignsDealersByNameAlsoBeforeTheInvitationAndAChangeEndsTheRightAtOnce() {
        upload("1,一号商行,,张 伟,汕头市", "2,二号商行,,李娜、张伟,汕头市", "3,三号商行,,李娜,汕头市");
        SignedInUser zhang = invite("zhang", "张伟", Role.SALESPERSON);
        assertThat(dealers(zhang)).containsExactlyInAnyOrder("1", "2");

        upload("1,一号商行,,李娜,");
        assertThat(dealers(zhang)).containsExactly("2");

        assign("3", login("zhang").toUpperCase(Locale.ROOT));
        assign("2", "");
        assertThat(dealers(zhang)).containsExactly("3");

        ApiClient phone = ApiClient.of(zhang);
        APPLICATION.as(admin, () -> teamService.disable(zhang.accountId()));
        phone.get("work").expect(401);
        assertThat(dealers(zhang)).isEmpty();
    }

    @Test
    void aNameThatTwoPeopleShareGivesNobodyTheDealerAlsoWhenOneHasLeft() {
        SignedInUser first = invite("first", "张伟", Role.SALESPERSON);
        SignedInUser second = invite("second", "张伟", Role.SALESPERSON);
        upload("1,一号商行,,张伟,汕头市", "2,二号商行,," + login("second") + ",汕头市");
        assertThat(dealers(first)).isEmpty();
        assertThat(dealers(second)).containsExactly("2");

        APPLICATION.as(admin, () -> teamService.disable(first.accountId()));

        assertThat(dealers(second)).containsExactly("2");
        PersonDirectory people = APPLICATION.the(AccountService.class).people(admin.organisation());
        assertThat(Stream.of("张伟", login("first"), "王芳", login("second"))
                        .map(name -> DealerAssignments.fault(people, name)
                                .map(Enum::name)
                                .orElse("")))
                .containsExactly("AMBIGUOUS", "DISABLED", "NOT_INVITED", "");
    }

    @Test
    void theShopsOfADealerAreItsSalespersonsUnlessTheyNameAnother() {
        SignedInUser anna = invite("anna", "Anna", Role.SALESPERSON);
        String token = brand.admin
                .record(
                        "tiers",
                        Body.of("name", "一级批发行")
                                .and("preset", "DISTRIBUTOR")
                                .and("places", List.of("汕头市"))
                                .and("login", login("top"))
                                .and("admits", true)
                                .and("details", Body.of("salesperson", "Anna")))
                .getString("token");
        ApiClient.of(TestPeople.join(token))
                .csv("tiers/imports", "名称", "街角小店", "河边小店")
                .expect(200);
        APPLICATION.settleAndPublish();
        upload("9,河边小店,,Ben,");

        assertThat(APPLICATION.as(anna, ownDealerService::dealers))
                .map(PartnerDirectoryEntry::name)
                .containsExactlyInAnyOrder("一级批发行", "街角小店");
    }

    @Test
    void aPersonOfAnIdentityProviderCannotTakeADealerByChangingTheirName() {
        upload("1,一号商行,,李娜,汕头市", "2,二号商行,,wang@corp.example,汕头市");
        SignedInUser wang = APPLICATION
                .the(FederatedAccountService.class)
                .admit(
                        admin.organisation(),
                        new FederatedAccountService.Person("7", "wang@corp.example", "李娜", Set.of(Role.SALESPERSON)),
                        admin.accountId(),
                        0)
                .orElseThrow();

        assertThat(dealers(wang)).containsExactly("2");
    }

    @Test
    void theFiguresAreThoseOfTheirOwnDealersWhicheverDealerTheyAskFor() {
        SignedInUser anna = invite("anna", "Anna", Role.SALESPERSON);
        twoDealersWithGoods();

        DealerTrade all = APPLICATION.as(anna, () -> ownDealerService.trade(30, PartyId.NONE));

        assertThat(all.dealers())
                .map(dealer -> dealer.entry().name() + " " + dealer.measures().shipped())
                .containsExactly("Own Trading 3");
        assertThat(all.days()).map(day -> day.measures().shipped()).containsExactly(3L);
        assertThat(APPLICATION.as(anna, () -> ownDealerService.trade(365, PartyId.NONE)))
                .isEqualTo(all);
        assertThat(APPLICATION.as(anna, () -> ownDealerService.trade(30, new PartyId(party("O-1")))))
                .isEqualTo(all);
        assertThat(APPLICATION.as(anna, () -> ownDealerService.trade(30, new PartyId(party("Q-1")))))
                .isEqualTo(new DealerTrade(List.of(), List.of()));
    }

    @Test
    void theRoleGoesWithNoOther() {
        assertThat(brand.admin
                        .post(
                                "people/invitations",
                                Body.of("login", login("both"))
                                        .and("name", "Both")
                                        .and("roles", List.of("SALESPERSON", "CLERK")))
                        .faults())
                .containsExactly("team.salesperson-alone");
    }

    /** Items 0 to 2 are with Anna's dealer, and 3 to 9 with Ben's. */
    private Batch twoDealersWithGoods() {
        upload("O-1,Own Trading,Olga,Anna,汕头市", "Q-1,Quokka Trading,Mr Quokka,Ben,汕头市");
        Batch bottles = brand.released(brand.product("Baijiu"), 10);
        brand.admin.record(
                "shipments", bottles.items(0, 2).and("to", party("O-1")).and("advice", Body.of("despatch", "DN-Own")));
        brand.admin.record(
                "shipments",
                bottles.items(3, 9).and("to", party("Q-1")).and("advice", Body.of("despatch", "DN-Quokka")));
        return bottles;
    }

    private String login(String person) {
        return person + "@" + admin.organisationId();
    }

    private SignedInUser invite(String person, String name, Role role) {
        return TestPeople.join(((TeamService.Invited)
                        APPLICATION.as(admin, () -> teamService.invite(login(person), name, Set.of(role))))
                .token());
    }

    private void upload(String... rows) {
        brand.admin.csv("tiers/imports", HEADER, String.join("\n", rows)).expect(200);
        APPLICATION.settleAndPublish();
    }

    private PartnerDirectoryEntry dealer(String number) {
        return APPLICATION
                .the(PartnerLookup.class)
                .directory(admin.organisation())
                .numbered(number)
                .orElseThrow();
    }

    private String party(String number) {
        return dealer(number).party().value();
    }

    private void assign(String number, String salesperson) {
        brand.admin
                .post(
                        "partners/" + party(number) + "/details",
                        Body.of("name", dealer(number).name())
                                .and("details", Body.of("number", number).and("salesperson", salesperson)))
                .expect(200);
    }

    private List<String> dealers(SignedInUser salesperson) {
        return APPLICATION.as(salesperson, ownDealerService::dealers).stream()
                .map(dealer -> dealer.details().number())
                .toList();
    }

    private static String scan(ApiClient visitor, String code) {
        return visitor.post("visits/scans", Body.of("code", code).in("CN-GD").and("city", SHENZHEN))
                .expect(200)
                .text();
    }

    private static long visit(ApiClient visitor, String seller, String code) {
        return visitor.post(
                        "visits",
                        Body.codes(code).in("CN-GD").and("city", SHENZHEN).and("seller", seller))
                .expect(201)
                .object()
                .getJsonNumber("alert")
                .longValue();
    }

    private static Reply photo(ApiClient visitor, long alert) {
        return visitor.upload("alerts/" + alert + "/photos", "image/png", TestTroubles.photo(40));
    }
}
