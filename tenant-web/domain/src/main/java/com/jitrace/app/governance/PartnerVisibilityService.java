package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnerVisibilityGrant;
import com.jitrace.app.organisation.partner.PartnershipRepository;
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
public class PartnerVisibilityService {
    private final Databases databases;

    private final CurrentUser user;
    private final Clock clock;
    private final PartnershipRepository partnershipRepository;

    @Inject
    PartnerVisibilityService(
            Databases databases, CurrentUser user, Clock clock, PartnershipRepository partnershipRepository) {
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.partnershipRepository = partnershipRepository;
    }

    /** Sets the partners that one partner can see; false when one of them is no partner of this brand. */
    public boolean show(PartyId partyId, Set<String> others) {
        return databases.inTransaction(user.required().organisation(), () -> {
            Set<String> known = partnershipRepository.ids();
            if (!known.contains(partyId.value()) || !known.containsAll(others) || others.contains(partyId.value())) {
                return false;
            }
            partnershipRepository.deleteVisiblePartners(partyId);
            for (String other : others) {
                partnershipRepository.insert(new PartnerVisibilityGrant(
                        new PartnerVisibilityGrant.Id(partyId.value(), other), clock.millis()));
            }
            return true;
        });
    }

    /** For each partner that sees others, their names; both sorted by name. */
    public Map<String, List<String>> allShown() {
        return databases
                .inTransaction(user.required().organisation(), partnershipRepository::visiblePartnerNames)
                .stream()
                .collect(Collectors.groupingBy(
                        PartnershipRepository.VisibleName::partner,
                        LinkedHashMap::new,
                        Collectors.mapping(PartnershipRepository.VisibleName::sees, Collectors.toList())));
    }
}
