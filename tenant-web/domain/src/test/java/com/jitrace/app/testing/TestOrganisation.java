package com.jitrace.app.testing;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.OrganisationCloser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TestAccounts;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** An organisation admitted by the normal use cases, with a user for each role. */
public final class TestOrganisation {
    private static final long LICENSED_CODES = 100_000;
    private static final Duration LICENSED_FOR = Duration.ofDays(365);
    private static final AtomicInteger NUMBERS = new AtomicInteger(100);

    private final TestApplication application;
    private final OrganisationId id;
    private final String name;
    private final String prefix;
    private final Map<Role, SignedInUser> people = new ConcurrentHashMap<>();
    private final AtomicInteger products = new AtomicInteger();

    private TestOrganisation(TestApplication application, Organisation organisation) {
        this.application = application;
        this.id = organisation.id();
        this.name = organisation.name();
        this.prefix = organisation.prefixes();
    }

    /** Creates a brand with a licence. */
    public static TestOrganisation brand(TestApplication application, String name) {
        return brand(application, name, LICENSED_CODES, LICENSED_FOR);
    }

    /** The same with a licence of this size. */
    public static TestOrganisation brand(TestApplication application, String name, long codes, Duration licensedFor) {
        int number = NUMBERS.incrementAndGet();
        String unique = name + " " + number;
        AdmissionService admissionService = application.the(AdmissionService.class);
        operator(application).as(Role.OPERATOR, () -> {
            long now = application.clock().millis();
            return admissionService.proposeBrand(
                    new NewBrand(unique, "brand" + number + ".example", "9506" + number, "DNS", now),
                    new AdmissionService.First("", "", ""),
                    new AdmissionService.Grant(codes, now + licensedFor.toMillis()));
        });
        application.settle();
        return named(application, unique);
    }

    public static TestOrganisation named(TestApplication application, String name) {
        return new TestOrganisation(
                application,
                application.the(OrganisationDirectory.class).named(name).orElseThrow());
    }

    /** Creates a distributor and supplier of these brands, which let it read codes in EPCIS but have not authorised it yet. */
    public static TestOrganisation partner(TestApplication application, String name, TestOrganisation... brands) {
        Organisation organisation = application
                .the(OrganisationDirectory.class)
                .register(Organisation.Kind.PARTNER, name + " " + NUMBERS.incrementAndGet(), null, "");
        AdmissionService admissionService = application.the(AdmissionService.class);
        for (TestOrganisation brand : brands) {
            operator(application).as(Role.OPERATOR, () -> admissionService.admitPartner(brand.id, organisation.id()));
        }
        application.settle();
        TestOrganisation partner = new TestOrganisation(application, organisation);
        for (TestOrganisation brand : brands) {
            List<PartyId> party = List.of(partner.party(brand));
            application.the(Databases.class).inTransaction(brand.id, () -> {
                TestApplication.running().the(PartnershipRepository.class).setReadsCodes(party, true);
                return true;
            });
        }
        return partner;
    }

    /** The operators. */
    public static TestOrganisation operator(TestApplication application) {
        return new TestOrganisation(
                application,
                application
                        .the(OrganisationDirectory.class)
                        .register(Organisation.Kind.OPERATOR, "Test operator", null, ""));
    }

    /** Lets later test classes use it too. */
    public TestOrganisation shared() {
        application.share(id);
        return this;
    }

    public String name() {
        return name;
    }

    public OrganisationId id() {
        return id;
    }

    /** Its party id on the chain for that brand. */
    public PartyId party(TestOrganisation brand) {
        return application
                .the(OrganisationDirectory.class)
                .findParty(id, brand.id, PartyScope.ANY)
                .orElseThrow()
                .id();
    }

    /** A GTIN-14 of this brand. */
    public String gtin(int item) {
        String body = "0" + prefix + String.format("%0" + (12 - prefix.length()) + "d", item);
        int sum = 0;
        for (int i = 0; i < body.length(); i++) {
            sum += (body.charAt(i) - '0') * (i % 2 == 0 ? 3 : 1);
        }
        return body + (10 - sum % 10) % 10;
    }

    /** Creates a product of this brand and returns its id. */
    public ProductId product(String productName) {
        String gtin = gtin(products.incrementAndGet());
        List<String> none = List.of();
        ProductForm form =
                new ProductForm(gtin, productName, "", Map.of(), none, none, List.of(), List.of(), List.of());
        ProductService productService = application.the(ProductService.class);
        if (!(as(Role.BRAND_ADMIN, () -> productService.take(form)) instanceof ProductService.Described)) {
            throw new IllegalStateException(productName + " was not described");
        }
        application.settle();
        return application.the(ProductCatalogue.class).all(id).stream()
                .filter(product -> product.gtin().equals(gtin))
                .findFirst()
                .orElseThrow()
                .id();
    }

    /** Orders codes for a product and returns their certified batch. */
    public String codes(ProductId product, int count) {
        CodeOrderService codeOrderService = application.the(CodeOrderService.class);
        if (!(as(Role.BRAND_ADMIN, () -> codeOrderService.order(product, count))
                instanceof CodeOrderService.Ordered ordered)) {
            throw new IllegalStateException("the codes were not ordered");
        }
        application.settle();
        return ordered.ref().value();
    }

    public SignedInUser person(Role role) {
        return people.computeIfAbsent(
                role, wanted -> open(wanted == Role.OPERATOR ? Provided.OPERATOR_LOGIN : wanted + "@" + id, wanted));
    }

    /** A further user with this role, for what needs two persons. */
    public SignedInUser anotherPerson(Role role) {
        return open(role + "-" + NUMBERS.incrementAndGet() + "@" + id, role);
    }

    private SignedInUser open(String login, Role role) {
        AccountService accountService = application.the(AccountService.class);
        TestAccounts.open(accountService, id, login, role + " of " + name, role);
        return accountService.byLogin(login).orElseThrow();
    }

    /** Runs work like a request of this organisation's user with this role. */
    public <T> T as(Role role, Supplier<T> work) {
        return application.as(person(role), work);
    }

    /** Ends the organisation as if its announced day had come. */
    public void leave() {
        TestSessions.inControlTransaction(session -> {
            Sql.of("UPDATE organisation SET ends_at = 1 WHERE id = ?", id.value())
                    .execute(session);
            return true;
        });
        application.the(OrganisationCloser.class).round();
    }
}
