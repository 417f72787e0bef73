package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which identity providers this server may call. The operators say so, because an organisation could otherwise aim it at any host.
 *
 * @param site the public address, without a trailing slash
 * @param origins like https://login.example.com
 */
public record AllowedIdentityProviders(String site, List<String> origins) {
    /** @param listed origins, separated by commas or blanks */
    public static AllowedIdentityProviders read(String site, String listed) {
        return new AllowedIdentityProviders(
                site,
                Stream.of(listed.split("[,\\s]+"))
                        .filter(one -> !one.isEmpty())
                        .map(one -> one.replaceFirst("/$", ""))
                        .toList());
    }

    boolean allows(URI address) {
        return origins.stream().anyMatch((address.getScheme() + "://" + address.getRawAuthority())::equalsIgnoreCase);
    }

    /** Where the organisation's people begin. */
    public String start(OrganisationId organisation) {
        return site + "/sign-on/" + organisation;
    }

    /** Each organisation has its own, so no provider gets a code that another one issued. */
    public URI back(OrganisationId organisation) {
        return URI.create(start(organisation) + "/back");
    }
}
