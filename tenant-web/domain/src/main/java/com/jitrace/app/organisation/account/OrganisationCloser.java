package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;

/** Closes the accounts of organisations whose announced end has come. Their databases stay, because readers' pages are made from them. */
@ApplicationScoped
public class OrganisationCloser {

    private static final List<String> TABLES_OF_ORGANISATIONS =
            List.of("identity_provider", "invitation", "queued_mail");

    private final Databases databases;
    private final AccountService accountService;
    private final SecurityLog log;
    private final Clock clock;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;
    private final SecretLinkService secretLinkService;

    @Inject
    OrganisationCloser(
            Databases databases,
            AccountService accountService,
            SecurityLog log,
            Clock clock,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository,
            SecretLinkService secretLinkService) {
        this.databases = databases;
        this.accountService = accountService;
        this.log = log;
        this.clock = clock;
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
        this.secretLinkService = secretLinkService;
    }

    public void round() {
        long now = clock.millis();
        for (String id :
                databases.inControlTransaction(() -> accountOrganisationRepository.organisationsDueToEnd(now))) {
            databases.inControlTransaction(() -> {
                // another web node, or an administrator who withdraws the end, may be faster
                if (accountOrganisationRepository.lockIfDueToEnd(id, now)) {
                    close(new OrganisationId(id));
                }
                return true;
            });
        }
    }

    private void close(OrganisationId organisation) {
        List<Account> team = accountRepository.ofOrganisation(organisation);
        team.forEach(account -> accountService.erase(account));
        List<String> ids = team.stream().map(Account::id).toList();
        secretLinkService.endGrantedBy(ids);
        for (String table : TABLES_OF_ORGANISATIONS) {
            accountOrganisationRepository.deleteRowsOf(table, organisation);
        }
        accountOrganisationRepository.markEnded(organisation);
        databases.afterCommit(() -> {
            ids.forEach(accountService::changed);
            log.close(organisation);
        });
    }
}
