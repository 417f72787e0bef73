package com.jitrace.app.organisation.event;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.List;
import java.util.Set;

/**
 * Reacts to events; every bean of this type is subscribed in every organisation. After a crash it may get the last event again, so it must recognise
 * work that it has done. An event that it cannot handle yet is tried again later and does not hold up the next ones.
 */
public interface DomainEventListener {
    enum Result {
        DONE,
        TRY_LATER
    }

    /** Names its cursor in stored data, so it never changes. */
    String name();

    Set<String> types();

    /** Whether a crash may bring this event again after later ones. The cursor is then stored once for many, which suits frequent events. */
    default boolean mayRepeatLater(StoredEvent event) {
        return false;
    }

    /** Asked once for new events that were read together; false passes over them. It saves a query for each frequent event. */
    default boolean mayConcern(OrganisationId organisation, List<StoredEvent> events) {
        return true;
    }

    /** Called outside any transaction and without a user. An exception is logged and counts as {@link Result#TRY_LATER}. */
    Result handle(OrganisationId organisation, StoredEvent event);
}
