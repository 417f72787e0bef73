package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.Organisation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The accounts of one organisation with the rules for changes: only roles of its kind, and always at least one administrator. */
record AccountRoster(Organisation.Kind kind, List<Place> places) {
    record Place(String id, Set<Role> roles, boolean leads, boolean disabled) {}

    AccountRoster {
        places = List.copyOf(places);
    }

    /** The roles that this kind of organisation can give to its users. */
    static Set<Role> rolesOf(Organisation.Kind kind) {
        return switch (kind) {
            case OPERATOR -> Set.of(Role.OPERATOR, Role.AUDITOR);
            case BRAND -> Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR, Role.SALESPERSON);
            case PARTNER -> Set.of(Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR);
        };
    }

    /** A brand gives a partner's roles only beside one of its own. */
    static Set<Role> withPartnerRoles(Organisation.Kind kind) {
        return Stream.of(kind, Organisation.Kind.PARTNER)
                .flatMap(one -> rolesOf(one).stream())
                .collect(Collectors.toSet());
    }

    Optional<String> refuseRoles(Set<Role> roles) {
        boolean alsoForOthers = roles.contains(Role.BRAND_ADMIN) || roles.contains(Role.BRAND_USER);
        if (roles.isEmpty() || !(alsoForOthers ? withPartnerRoles(kind) : rolesOf(kind)).containsAll(roles)) {
            return Optional.of("team.roles-bad");
        }
        if (roles.contains(Role.SALESPERSON) && roles.size() > 1) {
            return Optional.of("team.salesperson-alone");
        }
        return roles.contains(Role.AUDITOR) && roles.size() > 1 ? Optional.of("team.auditor-alone") : Optional.empty();
    }

    /** Key of a text that says why this account cannot get these roles. */
    Optional<String> refuse(String id, Set<Role> roles) {
        Optional<String> bad = refuseRoles(roles);
        boolean losesLead =
                kind == Organisation.Kind.BRAND ? !roles.contains(Role.BRAND_ADMIN) : roles.contains(Role.AUDITOR);
        return bad.isPresent()
                ? bad
                : losesLead && isLastLeader(id) ? Optional.of("team.last-admin") : Optional.empty();
    }

    /** Key of a text that says why this account cannot be disabled. */
    Optional<String> refuseDisabling(String id) {
        return isLastLeader(id) ? Optional.of("team.last-admin") : Optional.empty();
    }

    /** Key of a text that says why an account with these roles cannot become, or cease to be, an administrator. */
    Optional<String> refuseAppointment(String id, Set<Role> roles, boolean leads) {
        if (kind != Organisation.Kind.PARTNER) {
            return Optional.of("team.appoint-partners");
        }
        if (roles.contains(Role.AUDITOR)) {
            return Optional.of("team.auditor-alone");
        }
        return leads ? Optional.empty() : refuseDisabling(id);
    }

    /** An operator's sign-in name stays taken, because a signing key may belong to it. */
    Optional<String> refuseErasure(boolean disabled) {
        if (kind == Organisation.Kind.OPERATOR) {
            return Optional.of("team.erase-operator");
        }
        return disabled ? Optional.empty() : Optional.of("team.erase-enabled");
    }

    private boolean isLastLeader(String id) {
        List<String> leaders = places.stream()
                .filter(place -> place.leads() && !place.disabled())
                .map(Place::id)
                .toList();
        return leaders.equals(List.of(id));
    }
}
