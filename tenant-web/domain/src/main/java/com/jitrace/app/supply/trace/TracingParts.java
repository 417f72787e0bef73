package com.jitrace.app.supply.trace;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Traces goods in both directions: from an item or part back to its parts, makers, lots and records; from a part, lot or batch forward to everything
 * that contains it. Each stop shows what the signed-in organisation may see; all others are sealed stops.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class TracingParts {
    private final TraceStartResolver origins;
    private final AssemblyLinks kinship;
    private final WhereUsed spread;
    private final TraceReader reader;
    private final CurrentUser user;

    @Inject
    TracingParts(
            TraceStartResolver origins, AssemblyLinks kinship, WhereUsed spread, TraceReader reader, CurrentUser user) {
        this.origins = origins;
        this.kinship = kinship;
        this.spread = spread;
        this.reader = reader;
        this.user = user;
    }

    /** The visible journey of the named item; empty when the text names several. */
    public List<ItemEvent> readWay(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed)
                .filter(origin -> origin.count() == 1)
                .map(origin -> origin.items().get(0))
                .map(item -> reader.journey(self, item))
                .orElse(List.of());
    }

    /** What it contains; empty when this organisation knows no such goods. */
    public Optional<Trace> readBack(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> reader.trace(self, origin, kinship::parts));
    }

    /** Everything that contains it. */
    public Optional<Trace> readForward(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> reader.trace(self, origin, kinship::uses));
    }

    /** Everything that contains it, in numbers. */
    public Optional<ImpactSummary> readReach(String typed) {
        OrganisationId self = user.required().organisation();
        return origins.find(self, typed).map(origin -> spread.reach(self, origin));
    }

    /** The start of a trace; empty when this organisation knows no such goods. */
    public Optional<Origin> find(String typed) {
        return origins.find(user.required().organisation(), typed);
    }

    /** Everything that contains these goods, in numbers; the caller has checked that the organisation may see them. */
    public ImpactSummary readReach(Origin origin) {
        return spread.reach(user.required().organisation(), origin);
    }

    /** The named items and everything that now contains some of them, as far as this brand issued it; empty when it knows no such goods. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<List<Origin.Stretch>> findAffected(String typed) {
        return find(typed).map(this::findAffected);
    }

    /** The same for goods that were found before. */
    @Allowed(Role.BRAND_ADMIN)
    public List<Origin.Stretch> findAffected(Origin origin) {
        OrganisationId self = user.required().organisation();
        WhereUsed.Items all = spread.of(self, origin).items();
        origin.items()
                .forEach(some ->
                        all.add(some.ref(), some.span().first(), some.span().last()));
        return reader.issuedBy(self, all.stretches());
    }
}
