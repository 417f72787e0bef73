package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.LicenceBalance;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sentences about a customer's account, for the brand's pages and the operators'. */
@Named
@RequestScoped
public class CustomerAccountWording {
    private final Shell shell;

    @Inject
    CustomerAccountWording(Shell shell) {
        this.shell = shell;
    }

    public List<String> warnings(CustomerAccount account) {
        LicenceBalance balance = account.balance();
        return Stream.concat(
                        account.suspension().map(one -> shell.say("notice.customer.suspended", one.reason())).stream(),
                        balance.warnings().stream().map(warning -> switch (warning) {
                            case ENDS_SOON -> shell.say("notice.licence.ends-soon", shell.minute(balance.until()));
                            case ENDED -> shell.say("notice.licence.ended", shell.minute(balance.until()));
                            case FEW_CODES -> shell.say("notice.licence.few-codes", balance.left());
                            case NO_CODES -> shell.say("notice.licence.no-codes");
                        }))
                .toList();
    }

    /** The same in a word or two each, and whether it asks for a licence. */
    public List<String> tags(CustomerAccount account) {
        return Stream.of(
                        account.suspension().map(one -> "SUSPENDED").stream(),
                        account.request().map(one -> "REQUEST").stream(),
                        account.balance().warnings().stream().map(Enum::name))
                .flatMap(some -> some)
                .map(tag -> shell.say("customers.tag." + tag))
                .toList();
    }

    public String until(CustomerAccount account) {
        return account.balance().until() == 0
                ? "—"
                : shell.minute(account.balance().until());
    }

    public String plan(CustomerAccount account) {
        return account.plan().map(LicencePlan::name).orElseGet(() -> shell.say("plans.none"));
    }

    public String offer(LicencePlan plan) {
        return Stream.of(plan.name(), shell.say("plans.amounts", plan.codes(), plan.days()), plan.price())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** "" without an open request. */
    public String request(CustomerAccount account) {
        return account.request()
                .map(one -> shell.say(
                        one.proposed() ? "licence.request-proposed" : "licence.request-open",
                        one.askedBy(),
                        shell.minute(one.askedAt()),
                        shell.say("plans.amounts", one.codes(), one.days())))
                .orElse("");
    }
}
