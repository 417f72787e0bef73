package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.text.BilingualText;
import java.util.List;

/** A connector at one of its places, with the settings that a route of this kind has. */
public record IntegrationRouteKind(
        String connector,
        RouteTransportKind place,
        BilingualText name,
        BilingualText help,
        Work work,
        List<IntegrationRouteField> fields) {
    public enum Work {
        TABLES_IN,
        EPCIS_IN,
        DELIVERIES,
        ORDERS,
        TABLES_OUT,
        EPCIS_OUT
    }

    public boolean isOutgoing() {
        return work == Work.TABLES_OUT || work == Work.EPCIS_OUT;
    }

    /** What the route's key needs. EPCIS events hold codes, which a key for reading does not get. */
    public ApiKeyScope scope() {
        return work == Work.TABLES_OUT ? ApiKeyScope.READ : ApiKeyScope.CAPTURE;
    }

    /** Suppliers sell nothing. */
    boolean isFor(SignedInUser who) {
        return who.has(Role.BRAND_ADMIN) || who.has(Role.DISTRIBUTOR) || work != Work.ORDERS;
    }
}
