package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.PasswordResetService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.grantor.UnconfirmedAccessFinder;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lists on the home page the access that waits for this person's confirmation. */
@Dependent
class UnconfirmedAccessTodoSource implements TodoSource {
    private final UnconfirmedAccessFinder unconfirmedAccessFinder;
    private final PasswordResetService passwordResetService;
    private final AccountService accountService;
    private final ConsolePageContext consolePageContext;

    @Inject
    UnconfirmedAccessTodoSource(
            UnconfirmedAccessFinder unconfirmedAccessFinder,
            PasswordResetService passwordResetService,
            AccountService accountService,
            ConsolePageContext consolePageContext) {
        this.unconfirmedAccessFinder = unconfirmedAccessFinder;
        this.passwordResetService = passwordResetService;
        this.accountService = accountService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (who.has(Role.OPERATOR)) {
            return passwordResetService.toConfirm().stream()
                    .map(link -> new Todo(
                            consolePageContext.say("password.link-waiting", link.organisation()),
                            "/console/organisations.xhtml",
                            true))
                    .toList();
        }
        List<Todo> all = unconfirmedAccessFinder.of(who.organisation()).stream()
                .map(lapse -> new Todo(consolePageContext.say("notice." + lapse.notification()), lapse.page(), true))
                .distinct()
                .toList();
        return all.isEmpty()
                        || accountService.administrators(who.organisation()).contains(who.accountId())
                ? all
                : List.of();
    }
}
