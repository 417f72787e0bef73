package com.jitrace.app.exchange.epcis.work;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/** Background work whose whole state is in the organisation's database, so that it can stop anywhere. */
public interface EpcisTask {
    enum Progress {
        IDLE,
        WAITS_FOR_CHAIN,
        ADVANCED
    }

    /** Does the next part; called outside transactions, in a request context without a user. */
    Progress advance(OrganisationId organisation);
}
