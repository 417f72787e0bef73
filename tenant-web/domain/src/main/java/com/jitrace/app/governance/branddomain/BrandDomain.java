package com.jitrace.app.governance.branddomain;

import java.util.List;
import java.util.Optional;

/** @param token to be published for the name */
public record BrandDomain(String name, String token, DomainState state) {
    public enum DomainState {
        /** The token was not found yet; nothing is answered under the name. */
        ADDED,
        /** The brand's codes are answered under it, from here on. */
        VALIDATED,
        /** A request has come through DNS and proxy. */
        REACHED,
        /** New labels carry it. */
        ON_LABELS,
        /** Earlier labels may carry it. */
        PRINTED
    }

    public boolean mayBePrinted() {
        return state == DomainState.ON_LABELS || state == DomainState.PRINTED;
    }

    public boolean isReached() {
        return state == DomainState.REACHED || mayBePrinted();
    }

    static Optional<BrandDomain> named(List<BrandDomain> all, String name) {
        return all.stream().filter(one -> one.name.equalsIgnoreCase(name)).findFirst();
    }
}
