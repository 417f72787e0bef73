package com.jitrace.app.restore;

/** What a restore suspends, because it may have been ended after the backup.  */
public enum SuspendedAccessKind {
    /** Not administrators, who have to confirm the rest, and no one in an organisation without one. */
    PERSON,
    KEY,
    PROVIDER,
    WEBHOOK,
    ROUTE,
    GRANT;

    boolean isInControlDatabase() {
        return this == PERSON || this == KEY || this == PROVIDER;
    }
}
