package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.chain.gateway.ChainGateway;
import java.security.SecureRandom;
import java.time.Clock;

/** Senders of a web node with a chain and a clock of the test's choice. */
final class TestSenders {
    private TestSenders() {}

    static OutboxSender on(ChainGateway chain, Clock clock, WebNode node) {
        TestApplication application = TestApplication.running();
        Databases databases = application.the(Databases.class);
        OutboxSigner outboxSigner = new OutboxSigner(
                application.the(Keyring.class),
                chain,
                clock,
                new SecureRandom(),
                application.the(PendingCountersignatureService.class),
                TestApplication.running().the(OrganisationKeyRepository.class),
                TestApplication.running().the(OutboxRepository.class));
        BatchOutcomeRecorder batchOutcomeRecorder = new BatchOutcomeRecorder(
                databases,
                outboxSigner,
                application.the(EventPublisher.class),
                application.the(ReadModelQueries.class),
                clock,
                TestApplication.running().the(OutboxRepository.class));
        return new OutboxSender(
                databases,
                outboxSigner,
                new BatchSubmitter(
                        databases,
                        chain,
                        application.the(PreSubmitDataDeliverer.class),
                        batchOutcomeRecorder,
                        TestApplication.running().the(OutboxRepository.class)),
                application.the(PreSubmitDataDeliverer.class),
                node,
                clock,
                TestApplication.running().the(OutboxRepository.class),
                application.the(HeartbeatWorker.class));
    }
}
