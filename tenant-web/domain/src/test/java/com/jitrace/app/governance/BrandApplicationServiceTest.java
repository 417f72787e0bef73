package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.MinimalProductForm;
import com.jitrace.app.governance.tier.PartnershipOfferService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.TestSweeps;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.CanonicalJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
@Tag("always")
class BrandApplicationServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Known");

    @AfterEach
    void removeApplications() {
        change("DELETE FROM application WHERE domain = 'applying.example'");
    }

    @Test
    void theFormRevealsNoPartnerOrApplicantAndBlocksNoName() {
        String partner = TestOrganisation.partner(APPLICATION, "Quiet Trader").name();
        assertThat(List.of(apply(partner), apply("Wanted Trader"), apply("Wanted Trader")))
                .hasOnlyElementsOfType(BrandApplicationService.Applied.class);
        assertThat(apply(BRAND.name())).isEqualTo(new BrandApplicationService.NotApplied(List.of("apply.name-taken")));
        assertThat(APPLICATION.the(PartnerAdmissionRequestCreator.class).againstName(BRAND.id(), "Wanted Trader"))
                .isEmpty();

        admit(partner);
        assertThat(APPLICATION.the(OrganisationDirectory.class).named(partner))
                .map(Organisation::kind)
                .contains(Organisation.Kind.BRAND);
    }

    @Test
    void aPartnerBecomesABrandWithItsPeopleAndPartnerships() {
        TestOrganisation partner = TestOrganisation.partner(APPLICATION, "Growing Trader", BRAND);
        PartyId party = partner.party(BRAND);
        BrandApplicationForm wish =
                new BrandApplicationForm("Grown Ltd", "", "Grown", "applying.example", "4711082", "", "", 10);
        Supplier<BrandApplicationService.Outcome> apply = () -> partner.as(
                Role.DISTRIBUTOR,
                () -> APPLICATION.the(BrandApplicationService.class).applyAsPartner(wish, Optional.empty()));
        assertThat(apply.get()).isInstanceOf(BrandApplicationService.Applied.class);
        admit("Grown");

        SignedInUser admin = APPLICATION
                .the(AccountService.class)
                .byId(partner.person(Role.DISTRIBUTOR).accountId())
                .orElseThrow();
        assertThat(admin.roles()).containsExactlyInAnyOrder(Role.DISTRIBUTOR, Role.BRAND_ADMIN, Role.BRAND_USER);
        assertThat(APPLICATION.as(admin, APPLICATION.the(PartnershipOfferService.class)::all))
                .containsExactly(new PartnershipOfferService.Partnership(party, BRAND.name(), PartnershipState.ACTIVE));
        TestOrganisation brand = TestOrganisation.named(APPLICATION, "Grown");
        assertThat(TestCodes.of(brand.codes(brand.product("Own tea"), 10))
                        .batch()
                        .brand())
                .isEqualTo(partner.id());
        assertThat(apply.get()).isEqualTo(new BrandApplicationService.NotApplied(List.of("apply.brand-already")));
    }

    @Test
    void anApplicantPreparesALimitedNumberOfItsOwnProductsUntilTheDecision() {
        ApplicantStatusService applicantStatusService = APPLICATION.the(ApplicantStatusService.class);
        String key = ((BrandApplicationService.Applied) apply("Preparing")).key();
        String prefix =
                applicantStatusService.look(key).orElseThrow().application().prefixes();
        IntFunction<MinimalProductForm> tea = number -> new MinimalProductForm(
                Gtin.withCheck("0" + prefix + String.valueOf(10_000 + number)).value(), "Tea", "");
        assertThat(applicantStatusService.prepare(key, new MinimalProductForm(BRAND.gtin(1), "", "")))
                .map(FieldFault::code)
                .containsExactly("import.name-length", "import.foreign-gtin");
        IntStream.range(0, 20).forEach(number -> applicantStatusService.prepare(key, tea.apply(number)));
        assertThat(applicantStatusService.prepare(key, tea.apply(20)))
                .map(FieldFault::code)
                .containsExactly("prepare.too-many");
        applicantStatusService.removeProduct(key, tea.apply(0).gtin());
        assertThat(applicantStatusService.products(key)).hasSize(19);
        assertThat(applicantStatusService.products("another key")).isEmpty();
        change("UPDATE application SET state = 'DECLINED' WHERE display_name = 'Preparing'");
        assertThat(applicantStatusService.prepare(key, tea.apply(0)))
                .map(FieldFault::code)
                .containsExactly("prepare.decided");
    }

    @Test
    void noOperatorSignsWithTheKeysOfAll() {
        assertThatThrownBy(() -> TestOrganisation.operator(APPLICATION)
                        .as(
                                Role.OPERATOR,
                                () -> APPLICATION.the(ProposalService.class).approveAsInstallation("any")))
                .isInstanceOf(AccessDeniedException.class);
    }

    private void admit(String name) {
        change(
                "UPDATE application SET proved_at = 1, proved_by = 'DNS', prefixes = IF(partner_id = '', '4711083', prefixes) WHERE display_name = ?",
                name);
        BrandApplicationDecisionService brandApplicationDecisionService =
                APPLICATION.the(BrandApplicationDecisionService.class);
        AdmissionService.Grant grant = new AdmissionService.Grant(
                10, APPLICATION.clock().millis() + Duration.ofDays(365).toMillis());
        assertThat(TestOrganisation.operator(APPLICATION)
                        .as(
                                Role.OPERATOR,
                                () -> brandApplicationDecisionService.propose(
                                        brandApplicationDecisionService.open().stream()
                                                .filter(one -> one.displayName().equals(name))
                                                .findFirst()
                                                .orElseThrow()
                                                .id(),
                                        grant,
                                        true)))
                .isInstanceOf(ProposalService.Stands.class);
        APPLICATION.settle();
    }

    @Test
    void aFloodDisplacesOnlyItselfAndUnvalidatedApplicationsExpire() {
        apply("Early");
        TestSessions.inControlTransaction(session -> {
            Sql.insert(
                    session,
                    "INSERT INTO application (id, reference, legal_name, display_name, domain, prefixes, contact, login, codes, token, state, created_at, network)",
                    IntStream.range(1, 2_000)
                            .mapToObj(i -> List.of(
                                    "f" + i,
                                    "f" + i,
                                    "",
                                    "Flood",
                                    "applying.example",
                                    "",
                                    "",
                                    "",
                                    1,
                                    "",
                                    "OPEN",
                                    APPLICATION.clock().millis() + 1,
                                    "192.0.2"))
                            .toList(),
                    "");
            return true;
        });
        apply("Late");
        assertThat(names()).hasSize(2_000).contains("Early", "Late");

        change("DELETE FROM application WHERE network = '192.0.2'");
        change(
                "UPDATE application SET term_from = ?, proved_at = (display_name = 'Late') WHERE domain = 'applying.example'",
                TestSweeps.daysAgo(31));
        apply("Young");
        TestSweeps.control();
        assertThat(names()).containsExactlyInAnyOrder("Late", "Young");
    }

    @Test
    void anOldProposalLosesTheApplicantsName() {
        Sql ofBrand = Sql.of(
                "kind = 'BRAND' AND content LIKE ?", Sql.containing(BRAND.id().value()));
        change(
                "UPDATE proposal SET expires_at = ?, content = REPLACE(content, ?, ?) WHERE ?",
                TestSweeps.daysAgo(366),
                "contact\":\"",
                "contact\":\"The \\\"Office\\\", 酒",
                ofBrand);
        String id = TestSessions.inControlTransaction(Sql.of("SELECT id FROM proposal WHERE ?", ofBrand)::texts)
                .getFirst();
        TestSweeps.control();
        CanonicalJson content = TestSessions.inControlTransaction(
                session -> session.find(GovernanceProposal.class, id).content());
        assertThat(content.fields()).containsKeys("domain", "name").doesNotContainKeys("contact", "login");
    }

    private static BrandApplicationService.Outcome apply(String name) {
        return APPLICATION
                .the(BrandApplicationService.class)
                .apply(
                        new BrandApplicationForm(
                                name, "", name, "applying.example", "4711081", "Office", "office@applying", 1_000),
                        Optional.empty());
    }

    private List<String> names() {
        return TestSessions.inControlTransaction(
                Sql.of("SELECT display_name FROM application WHERE domain = 'applying.example'")::texts);
    }

    private void change(String sql, Object... values) {
        TestSessions.inControlTransaction(session -> {
            Sql.of(sql, values).execute(session);
            return true;
        });
    }
}
