package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.decision.SpecificationDeviation;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Shows a supplier what its customers' gates decided about the parts whose codes it drew. Clerks' names and remarks stay there. */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class GateFeedbackService {
    private static final int DAYS_MAX = 90;

    /** They say what to scan next, and nothing about the part. */
    private static final Set<GateRefusalReason> FOR_THE_CLERK =
            Set.of(GateRefusalReason.IN_UNIT, GateRefusalReason.SAMPLE_IN_UNIT);

    /**
     * Parts of a batch with the same decision on one day.
     *
     * @param among from the lowest to the highest of their indices
     * @param ruleText of the rule that keeps them out, or ""
     */
    public record GateAnswer(
            String customer,
            String part,
            BatchRef ref,
            GateVerdictKind decision,
            List<GateRefusalReason> reasons,
            List<SpecificationDeviation> findings,
            int parts,
            IndexSpan among,
            long at,
            BilingualText ruleText) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final Clock clock;
    private final GatePartStateRepository gatePartStateRepository;

    @Inject
    GateFeedbackService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            Clock clock,
            GatePartStateRepository gatePartStateRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.clock = clock;
        this.gatePartStateRepository = gatePartStateRepository;
    }

    /** Newest first. */
    public List<GateAnswer> newest() {
        return organisationDirectory.parties(user.required().organisation(), PartyScope.ACTIVE_OR_FORMER).stream()
                .flatMap(party -> of(party).stream())
                .sorted(Comparator.comparingLong(GateAnswer::at).reversed())
                .toList();
    }

    private List<GateAnswer> of(Party party) {
        String customer = organisationDirectory
                .find(party.tenant())
                .map(Organisation::name)
                .orElse("");

        return databases.inTransaction(
                party.tenant(),
                () -> gatePartStateRepository.answersFor(party, clock.millis(), DAYS_MAX, customer, FOR_THE_CLERK));
    }
}
