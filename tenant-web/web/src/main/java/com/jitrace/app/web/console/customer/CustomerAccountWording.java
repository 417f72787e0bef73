package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.LicenceBalance;
import com.jitrace.app.governance.customer.LicencePlan;
import com.jitrace.app.web.console.layout.ConsolePageContext;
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
    private final ConsolePageContext consolePageContext;

    @Inject
    CustomerAccountWording(ConsolePageContext consolePageContext) {
        this.consolePageContext = consolePageContext;
    }

    public List<String> warnings(CustomerAccount account) {
        LicenceBalance balance = account.balance();
        return Stream.concat(
                        account
                                .suspension()
                                .map(one -> consolePageContext.say("notice.customer.suspended", one.reason()))
                                .stream(),
                        balance.warnings().stream().map(warning -> switch (warning) {
                            case ENDS_SOON ->
                                consolePageContext.say(
                                        "notice.licence.ends-soon", consolePageContext.minute(balance.until()));
                            case ENDED ->
                                consolePageContext.say(
                                        "notice.licence.ended", consolePageContext.minute(balance.until()));
                            case FEW_CODES -> consolePageContext.say("notice.licence.few-codes", balance.left());
                            case NO_CODES -> consolePageContext.say("notice.licence.no-codes");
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
                .map(tag -> consolePageContext.say("customers.tag." + tag))
                .toList();
    }

    public String until(CustomerAccount account) {
        return account.balance().until() == 0
                ? "—"
                : consolePageContext.minute(account.balance().until());
    }

    public String plan(CustomerAccount account) {
        return account.plan().map(LicencePlan::name).orElseGet(() -> consolePageContext.say("plans.none"));
    }

    public String offer(LicencePlan plan) {
        return Stream.of(plan.name(), consolePageContext.say("plans.amounts", plan.codes(), plan.days()), plan.price())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** "" without an open request. */
    public String request(CustomerAccount account) {
        return account.request()
                .map(one -> consolePageContext.say(
                        one.proposed() ? "licence.request-proposed" : "licence.request-open",
                        one.askedBy(),
                        consolePageContext.minute(one.askedAt()),
                        consolePageContext.say("plans.amounts", one.codes(), one.days())))
                .orElse("");
    }
}
