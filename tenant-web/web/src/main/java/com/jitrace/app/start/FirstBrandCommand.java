package com.jitrace.app.start;

import com.jitrace.app.governance.customer.FirstBrandAdmissionService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Set;

/** Carries out the command {@code first-brand} in the name of the installation. */
@ApplicationScoped
class FirstBrandCommand {
    private static final long FINAL_MILLIS_MAX = 60_000;
    private static final long ASK_AGAIN_MILLIS = 100;

    private final FirstBrandAdmissionService firstBrandAdmissionService;
    private final OrganisationDirectory organisationDirectory;
    private final CurrentUser user;
    private final Outbox outbox;
    private final ChainGateway chain;
    private final Clock clock;

    @Inject
    FirstBrandCommand(
            FirstBrandAdmissionService firstBrandAdmissionService,
            OrganisationDirectory organisationDirectory,
            CurrentUser user,
            Outbox outbox,
            ChainGateway chain,
            Clock clock) {
        this.firstBrandAdmissionService = firstBrandAdmissionService;
        this.organisationDirectory = organisationDirectory;
        this.user = user;
        this.outbox = outbox;
        this.chain = chain;
        this.clock = clock;
    }

    /** Returns once the chain has decided. Call it in a request context. */
    FirstBrandAdmissionService.Outcome answer(FirstBrandAdmissionService.FirstBrand brand) throws InterruptedException {
        Organisation operators = organisationDirectory.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.OPERATOR)
                .findFirst()
                .orElseThrow();
        user.actAs(
                new SignedInUser(
                        InvitationService.BY_THE_INSTALLATION,
                        operators.id().value(),
                        "JiTrace",
                        operators.name(),
                        Set.of(Role.OPERATOR)),
                UserActionChannel.ACCEPTED_JOB);
        FirstBrandAdmissionService.Outcome outcome = firstBrandAdmissionService.admit(brand);
        return outcome instanceof FirstBrandAdmissionService.Admitted admitted
                ? whenFinal(operators.id(), admitted)
                : outcome;
    }

    private FirstBrandAdmissionService.Outcome whenFinal(
            OrganisationId operators, FirstBrandAdmissionService.Admitted admitted) throws InterruptedException {
        long deadline = clock.millis() + FINAL_MILLIS_MAX;
        while (clock.millis() < deadline) {
            OutboxMessage row = outbox.find(operators, admitted.outboxId()).orElseThrow();
            if (row.state() == OutboxMessage.State.FINAL) {
                return admitted;
            } else if (row.state() == OutboxMessage.State.REFUSED) {
                return new FirstBrandAdmissionService.NotAdmitted(row.advice(Texts.in(Language.ENGLISH)));
            }
            chain.awaitBlockAfter(chain.head().height(), ASK_AGAIN_MILLIS);
        }
        return new FirstBrandAdmissionService.NotAdmitted(
                "The validators have not confirmed the brand yet. Check that they run, then run this command again.");
    }
}
