package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.FederatedAccountService;
import com.jitrace.app.organisation.signon.IdentityProviderException.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a provider says about a person, from a checked ID token, from UserInfo, or from both. */
record IdentityProviderUserClaims(IdentityProvider provider, Map<String, Object> claims) {
    /** UserInfo counts only for the subject of the ID token (OpenID Connect Core 5.3.2). */
    IdentityProviderUserClaims with(Map<String, Object> userInfo) throws IdentityProviderException {
        if (text("sub").filter(subject -> !subject.equals(userInfo.get("sub"))).isPresent()) {
            throw new IdentityProviderException(Reason.UNREADABLE, "UserInfo is about another subject");
        }
        Map<String, Object> both = new HashMap<>(userInfo);
        both.putAll(claims);
        return new IdentityProviderUserClaims(provider, both);
    }

    /** Empty when the provider did not say. */
    Optional<List<String>> groups() {
        if (provider.kind() == IdentityProviderKind.GOOGLE) {
            return text("email").map(this::ofGoogle);
        }
        return claims.get(provider.groupClaim()) instanceof List<?> several
                ? Optional.of(several.stream().map(String::valueOf).toList())
                : text(provider.groupClaim()).map(List::of);
    }

    /** A private Google account can have a company's address and keep it after leaving, so only accounts of a Workspace domain count. */
    private List<String> ofGoogle(String address) {
        return text("hd")
                .filter(domain -> String.valueOf(claims.get("email_verified")).equals("true"))
                .map(domain -> List.of(domain.toLowerCase(Locale.ROOT), address.toLowerCase(Locale.ROOT)))
                .orElse(List.of());
    }

    /** Above 200 groups, Entra ID sends a reference in their place. */
    boolean hasTooManyGroups() {
        return claims.get("_claim_names") instanceof Map<?, ?> elsewhere
                && elsewhere.containsKey(provider.groupClaim());
    }

    FederatedAccountService.Person person() throws IdentityProviderException {
        String subject = text("sub").orElseThrow(() -> new IdentityProviderException(Reason.NO_REFRESH));
        List<String> groups = groups().orElseThrow(() ->
                new IdentityProviderException(hasTooManyGroups() ? Reason.TOO_MANY_GROUPS : Reason.NO_GROUPS));
        String login = text("preferred_username").or(() -> text("email")).orElse(subject);
        return new FederatedAccountService.Person(
                provider.issuer() + " " + subject, login, text("name").orElse(login), provider.roles(groups));
    }

    private Optional<String> text(String claim) {
        return claims.get(claim) instanceof String text && !text.isEmpty() ? Optional.of(text) : Optional.empty();
    }
}
