package com.jitrace.app.organisation.tenancy;

import java.util.List;

/** Applies a {@link PartyScope}; the package that keeps the partnerships implements it. */
public interface PartyScopeFilter {
    /** In their order. */
    List<Party> within(PartyScope scope, List<Party> parties);
}
