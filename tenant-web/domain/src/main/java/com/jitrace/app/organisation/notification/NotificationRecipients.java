package com.jitrace.app.organisation.notification;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Who gets a notification. They belong to the organisation of the event, unless they name another. */
public sealed interface NotificationRecipients {
    record Person(String accountId) implements NotificationRecipients {}

    record Administrators() implements NotificationRecipients {}

    record WithRoles(Set<Role> roles) implements NotificationRecipients {}

    /** By mail only, about something that their pages show anyway. */
    record ColleaguesOf(String accountId, Set<Role> roles) implements NotificationRecipients {}

    record InOrganisations(List<OrganisationId> organisations, Set<Role> roles) implements NotificationRecipients {}

    /** They get the manufacturer's name before the argument. A party that does not work for this manufacturer gets nothing. */
    record AtSupplier(PartyId party) implements NotificationRecipients {}

    static NotificationRecipients person(String accountId) {
        return new Person(accountId);
    }

    static NotificationRecipients roles(Role... roles) {
        return new WithRoles(Set.of(roles));
    }

    /** The parameters are those of a {@link NewNotification}. */
    default Notifier.Message get(String kind, String argument, String link) {
        return new Notifier.Message(this, new NewNotification(kind, argument, link), Optional.empty());
    }
}
