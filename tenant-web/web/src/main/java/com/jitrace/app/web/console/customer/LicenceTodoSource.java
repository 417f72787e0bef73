package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.ExpiringLicenceFinder;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Puts a brand's warnings on its first page, and requests and ending licences on the operators'. */
@Dependent
public class LicenceTodoSource implements TodoSource {
    private static final int LINES_MAX = 10;

    private final CustomerAccountService customerAccountService;
    private final ExpiringLicenceFinder expiringLicenceFinder;
    private final CustomerAccountWording customerAccountWording;
    private final ConsolePageContext consolePageContext;

    @Inject
    LicenceTodoSource(
            CustomerAccountService customerAccountService,
            ExpiringLicenceFinder expiringLicenceFinder,
            CustomerAccountWording customerAccountWording,
            ConsolePageContext consolePageContext) {
        this.customerAccountService = customerAccountService;
        this.expiringLicenceFinder = expiringLicenceFinder;
        this.customerAccountWording = customerAccountWording;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (who.has(Role.OPERATOR)) {
            return Stream.concat(requests().limit(LINES_MAX), ends().limit(LINES_MAX))
                    .toList();
        }
        if (!who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER)) {
            return List.of();
        }
        CustomerAccount own = customerAccountService.own();
        boolean stopped = own.suspension().isPresent() || own.balance().left() == 0;
        return customerAccountWording.warnings(own).stream()
                .map(warning -> new Todo(warning, "/console/licence.xhtml", stopped))
                .toList();
    }

    private Stream<Todo> requests() {
        return customerAccountService.requests().stream()
                .filter(one -> !one.proposed())
                .map(one -> new Todo(
                        consolePageContext.say("notice.licence.requested", one.brandName()),
                        "/console/customer.xhtml?id=" + one.brand()));
    }

    private Stream<Todo> ends() {
        return expiringLicenceFinder.all().stream()
                .filter(one -> !one.past())
                .map(one -> new Todo(
                        consolePageContext.say(
                                "customers.ends", one.brandName(), consolePageContext.minute(one.until())),
                        "/console/customer.xhtml?id=" + one.brand()));
    }
}
