package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The page of an invitation's link, where the invited person chooses a password. */
@Named
@RequestScoped
public class AcceptInvitationPage extends PasswordLinkForm {
    private final InvitationService invitationService;

    private String chosenLogin = "";

    @Inject
    AcceptInvitationPage(
            InvitationService invitationService,
            AnonymousRateLimits rateLimits,
            ConsolePageContext consolePageContext) {
        super(rateLimits, consolePageContext);
        this.invitationService = invitationService;
    }

    private Optional<InvitationService.Welcome> welcome() {
        return getToken().isEmpty() ? Optional.empty() : invitationService.look(getToken());
    }

    public boolean isOpen() {
        return welcome().isPresent();
    }

    public String organisation() {
        return welcome().map(InvitationService.Welcome::organisation).orElse("");
    }

    public String invitedBy() {
        return welcome().map(InvitationService.Welcome::invitedBy).orElse("");
    }

    public String login() {
        return welcome().map(InvitationService.Welcome::login).orElse("");
    }

    public boolean mayChooseLogin() {
        return welcome().filter(InvitationService.Welcome::mayChooseLogin).isPresent();
    }

    public String getChosenLogin() {
        return chosenLogin;
    }

    public void setChosenLogin(@Nullable String chosenLogin) {
        this.chosenLogin = chosenLogin == null ? "" : chosenLogin;
    }

    public @Nullable String join() {
        return settle("join.done");
    }

    @Override
    String use(String token, String password) {
        return invitationService.accept(token, chosenLogin, password) instanceof InvitationService.NotJoined not
                ? not.code()
                : "";
    }
}
