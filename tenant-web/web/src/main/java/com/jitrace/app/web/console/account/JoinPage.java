package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The page of an invitation's link, where the invited person chooses a password. */
@Named
@RequestScoped
public class JoinPage extends LinkForm {
    private final Invitations invitations;

    @Inject
    JoinPage(Invitations invitations, AnonymousRateLimits rateLimits, Shell shell) {
        super(rateLimits, shell);
        this.invitations = invitations;
    }

    private Optional<Invitations.Welcome> welcome() {
        return getToken().isEmpty() ? Optional.empty() : invitations.look(getToken());
    }

    public boolean isOpen() {
        return welcome().isPresent();
    }

    public String organisation() {
        return welcome().map(Invitations.Welcome::organisation).orElse("");
    }

    public String invitedBy() {
        return welcome().map(Invitations.Welcome::invitedBy).orElse("");
    }

    public String login() {
        return welcome().map(Invitations.Welcome::login).orElse("");
    }

    public @Nullable String join() {
        return settle("join.done");
    }

    @Override
    String use(String token, String password) {
        return invitations.accept(token, password) instanceof Invitations.NotJoined not ? not.code() : "";
    }
}
