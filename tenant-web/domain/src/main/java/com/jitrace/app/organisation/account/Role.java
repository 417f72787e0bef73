package com.jitrace.app.organisation.account;

import java.util.EnumSet;
import java.util.Set;

/** The roles of users; consumers have no account. */
public enum Role {
    OPERATOR,
    BRAND_ADMIN,
    BRAND_USER,
    DISTRIBUTOR,
    SUPPLIER,
    CLERK,
    AUDITOR,
    /** Sees only the dealers that name them, and therefore has no other role. */
    SALESPERSON;

    /** The roles that may know what happens in their whole organisation. */
    public static Set<Role> withoutSalesperson() {
        return EnumSet.complementOf(EnumSet.of(SALESPERSON));
    }
}
