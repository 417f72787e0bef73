package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Lets an administrator require a second factor of all people of the organisation. */
@ApplicationScoped
public class FactorPolicyService {

    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final FactorPolicyQueries factorPolicyQueries;
    private final FactorRepository factorRepository;

    @Inject
    FactorPolicyService(
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            CurrentUser user,
            FactorPolicyQueries factorPolicyQueries,
            FactorRepository factorRepository) {
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.user = user;
        this.factorPolicyQueries = factorPolicyQueries;
        this.factorRepository = factorRepository;
    }

    public boolean isRequired() {
        return databases.inControlTransaction(() -> factorPolicyQueries.isRequired(user.required()));
    }

    /** The ids of the organisation's accounts that have one; for administrators. */
    public Set<String> protectedAccounts() {
        String own = teamService.leader().organisationId();
        return databases.inControlTransaction(() -> Set.copyOf(factorRepository.protectedAccounts(own)));
    }

    /** False when the administrator has none. */
    public boolean require(boolean required) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        if (!protectedAccounts().contains(admin.accountId())) {
            return false;
        }
        databases.inControlTransaction(() -> {
            factorRepository.setRequired(admin.organisationId(), required);
            return true;
        });
        log.record(admin, required ? SecurityEvent.Kind.FACTOR_REQUIRED : SecurityEvent.Kind.FACTOR_OPTIONAL, "");
        return true;
    }
}
