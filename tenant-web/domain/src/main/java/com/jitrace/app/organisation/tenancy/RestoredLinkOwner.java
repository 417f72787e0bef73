package com.jitrace.app.organisation.tenancy;

/** A repository of an organisation's database with links or rights that a restore ends, because they may have been used or withdrawn after the backup. */
public interface RestoredLinkOwner {
    /** @param now milliseconds since 1970 */
    void endAfterRestore(long now);
}
