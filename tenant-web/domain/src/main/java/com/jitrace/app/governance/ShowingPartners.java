package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.partner.VisiblePartner;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Lets a brand choose which of its partners can see which others as addressees. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class ShowingPartners {
    private final Databases databases;
    private final Partners partners;
    private final CurrentUser user;
    private final Clock clock;

    @Inject
    ShowingPartners(Databases databases, Partners partners, CurrentUser user, Clock clock) {
        this.databases = databases;
        this.partners = partners;
        this.user = user;
        this.clock = clock;
    }

    /** Sets the partners that one partner can see; false when one of them is no partner of this brand. */
    public boolean show(String partyId, Set<String> others) {
        return databases.of(user.required().organisation(), session -> {
            Set<String> known = partners.ids(session);
            if (!known.contains(partyId) || !known.containsAll(others) || others.contains(partyId)) {
                return false;
            }
            session.createMutationQuery("delete from VisiblePartner v where v.id.partyId = :party")
                    .setParameter("party", partyId)
                    .executeUpdate();
            for (String other : others) {
                session.persist(new VisiblePartner(new VisiblePartner.Id(partyId, other), clock.millis()));
            }
            return true;
        });
    }

    /** For each partner that sees others, their names; both sorted by name. */
    public Map<String, List<String>> allShown() {
        return databases
                .of(
                        user.required().organisation(),
                        session -> session.createQuery(
                                        "select p.name, o.name from VisiblePartner v, Partner p, Partner o where p.partyId = v.id.partyId"
                                                + " and o.partyId = v.id.seesPartyId order by p.name, o.name",
                                        Object[].class)
                                .list())
                .stream()
                .collect(Collectors.groupingBy(
                        pair -> (String) pair[0],
                        LinkedHashMap::new,
                        Collectors.mapping(pair -> (String) pair[1], Collectors.toList())));
    }
}
