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
public class SecondFactorPolicyService {

    private final Databases databases;
    private final TeamService teamService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final SecondFactorPolicyQueries secondFactorPolicyQueries;
    private final SecondFactorRepository secondFactorRepository;

    @Inject
    SecondFactorPolicyService(
            Databases databases,
            TeamService teamService,
            SecurityLog log,
            CurrentUser user,
            SecondFactorPolicyQueries secondFactorPolicyQueries,
            SecondFactorRepository secondFactorRepository) {
        this.databases = databases;
        this.teamService = teamService;
        this.log = log;
        this.user = user;
        this.secondFactorPolicyQueries = secondFactorPolicyQueries;
        this.secondFactorRepository = secondFactorRepository;
    }

    public boolean isRequired() {
        return databases.inControlTransaction(() -> secondFactorPolicyQueries.isRequired(user.required()));
    }

    /** The ids of the organisation's accounts that have one; for administrators. */
    public Set<String> protectedAccounts() {
        String own = teamService.leader().organisationId();
        return databases.inControlTransaction(() -> Set.copyOf(secondFactorRepository.protectedAccounts(own)));
    }

    /** False when the administrator has none. */
    public boolean require(boolean required) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        if (!protectedAccounts().contains(admin.accountId())) {
            return false;
        }
        databases.inControlTransaction(() -> {
            secondFactorRepository.setRequired(admin.organisationId(), required);
            return true;
        });
        log.record(admin, required ? SecurityEvent.Kind.FACTOR_REQUIRED : SecurityEvent.Kind.FACTOR_OPTIONAL, "");
        return true;
    }
}
