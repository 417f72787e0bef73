package com.jitrace.app.organisation.account;

import com.jitrace.app.limit.SlotOwner;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.SecurityContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The signed-in user of this request, from the container's security context. Work without a session, and the request that signs in, set it with {@link #actAs}. */
@RequestScoped
public class CurrentUser {
    private @Nullable SecurityContext security;
    private @Nullable SignedInUser named;
    private UserActionChannel origin = UserActionChannel.REQUEST;

    @Inject
    CurrentUser(SecurityContext security) {
        this.security = security;
    }

    protected CurrentUser() {}

    public Optional<SignedInUser> who() {
        if (named != null) {
            return Optional.of(named);
        }
        return security == null
                ? Optional.empty()
                : security.getPrincipalsByType(SignedInPrincipal.class).stream()
                        .findFirst()
                        .map(SignedInPrincipal::signedIn);
    }

    /** The signed-in user; throws {@link AccessDeniedException} when there is none. */
    public SignedInUser required() {
        return who().orElseThrow(() -> new AccessDeniedException("sign in first"));
    }

    /** Sets the user of this request context, and where the work comes from. */
    public void actAs(SignedInUser actor, UserActionChannel from) {
        named = actor;
        SlotOwner.change(actor.organisationId());
        origin = from;
    }

    public UserActionChannel origin() {
        return origin;
    }
}
