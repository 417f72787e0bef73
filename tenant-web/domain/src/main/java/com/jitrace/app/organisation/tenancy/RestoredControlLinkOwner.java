package com.jitrace.app.organisation.tenancy;

/** A repository of the control database with sessions or links that a restore ends, because they may have been used or withdrawn after the backup. */
public interface RestoredControlLinkOwner {
    /** @param now milliseconds since 1970 */
    void endAfterRestore(OrganisationId organisation, long now);
}
