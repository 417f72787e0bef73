package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class ProposalSenderTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int ROUNDS = 8;

    private final ProposalService proposalService = APPLICATION.the(ProposalService.class);

    @Test
    void noneOfSeveralRequestsFailsThatFindAProposalReady() throws Exception {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Listed");
        // only the newest are listed
        APPLICATION.clock().move(Duration.ofSeconds(1));
        TestOrganisation shop = TestOrganisation.partner(APPLICATION, "Proposed", brand);
        SignedInUser operator = TestOrganisation.operator(APPLICATION).person(Role.OPERATOR);
        Callable<List<ProposalService.View>> listing = () -> APPLICATION.as(operator, proposalService::all);
        String id = listing.call().stream()
                .filter(view -> view.about().contains(shop.name()))
                .findFirst()
                .orElseThrow()
                .id();

        Callable<List<ProposalService.View>> onAnotherNode = () -> {
            APPLICATION.as(operator, () -> senderOfAnotherNode().send(id));
            return listing.call();
        };
        List<Callable<List<ProposalService.View>>> readers = List.of(listing, listing, onAnotherNode, onAnotherNode);
        try (ExecutorService requests = Executors.newFixedThreadPool(readers.size())) {
            for (int round = 0; round < ROUNDS; round++) {
                TestSessions.inTransaction(brand.id(), Sql.of("DELETE FROM partner")::update);
                TestSessions.inControlTransaction(
                        Sql.of("UPDATE proposal SET state = 'READY' WHERE id = ?", id)::update);
                for (Future<List<ProposalService.View>> listed : requests.invokeAll(readers)) {
                    assertThat(listed.get())
                            .noneMatch(view -> view.id().equals(id) && view.state() == GovernanceProposal.State.READY);
                }
                assertThat(APPLICATION.the(PartnerLookup.class).all(brand.id())).hasSize(1);
            }
        }
    }

    private static ProposalSender senderOfAnotherNode() {
        return new ProposalSender(
                APPLICATION.the(UnitOfWork.class),
                APPLICATION.the(Databases.class),
                APPLICATION.the(Outbox.class),
                APPLICATION.the(ProposalExecution.class),
                APPLICATION.the(ProposalReader.class),
                APPLICATION.the(ProposalRepository.class),
                APPLICATION.the(OrganisationKeyRepository.class));
    }
}
