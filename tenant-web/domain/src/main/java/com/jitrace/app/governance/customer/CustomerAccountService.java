package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;

/** Shows a brand its own account, and operators those of all brands. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class CustomerAccountService {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final Clock clock;
    private final LicenceUsageQueries licenceUsageQueries;
    private final CustomerListQueries customerListQueries;
    private final LicencePlanRepository licencePlanRepository;
    private final LicenceRequestRepository licenceRequestRepository;
    private final SuspensionQueries suspensionQueries;

    @Inject
    CustomerAccountService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            Clock clock,
            LicenceUsageQueries licenceUsageQueries,
            CustomerListQueries customerListQueries,
            LicencePlanRepository licencePlanRepository,
            LicenceRequestRepository licenceRequestRepository,
            SuspensionQueries suspensionQueries) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.clock = clock;
        this.licenceUsageQueries = licenceUsageQueries;
        this.customerListQueries = customerListQueries;
        this.licencePlanRepository = licencePlanRepository;
        this.licenceRequestRepository = licenceRequestRepository;
        this.suspensionQueries = suspensionQueries;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public CustomerAccount own() {
        return read(user.required().organisation(), user.required().organisationName());
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public MonthlyUsage ownUsage(YearMonth month) {
        List<String> granted = databases.readOnlyControl(() -> licenceUsageQueries.licencesGrantedIn(month));
        return databases.inTransaction(
                user.required().organisation(), () -> licenceUsageQueries.monthlyUsage(month, granted));
    }

    /** The brands that have not left, by name. */
    public List<CustomerAccount> all() {
        return databases.withoutCountingAsUse(() -> databases.readOnlyControl(customerListQueries::brands).stream()
                .filter(brand -> !brand.ended())
                .map(brand -> read(brand.id(), brand.name()))
                .toList());
    }

    /** Empty unless it is the id of a brand that has not left. */
    public Optional<CustomerAccount> find(String id) {
        return Optional.of(id)
                .filter(typed -> typed.matches("[0-9a-f]{32}"))
                .map(OrganisationId::new)
                .flatMap(organisationDirectory::find)
                .filter(one -> one.kind() == Organisation.Kind.BRAND && !organisationDirectory.hasEnded(one.id()))
                .map(brand -> read(brand.id(), brand.name()));
    }

    /** The oldest first. */
    public List<PendingLicenceRequest> requests() {
        return databases.readOnlyControl(() -> licenceRequestRepository.all(clock.millis()));
    }

    private CustomerAccount read(OrganisationId brand, String name) {
        long now = clock.millis();
        Optional<LicencePlan> plan = databases.readOnlyControl(() -> licencePlanRepository.ofBrand(brand));
        Optional<PendingLicenceRequest> request =
                databases.readOnlyControl(() -> licenceRequestRepository.ofBrand(brand, now));
        return databases.readOnly(
                brand,
                () -> new CustomerAccount(
                        brand.value(),
                        name,
                        licenceUsageQueries.licenceBalance(now),
                        plan,
                        request,
                        suspensionQueries.find()));
    }
}
