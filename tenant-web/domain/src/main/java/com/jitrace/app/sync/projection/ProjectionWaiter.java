package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Lets a request see what is final for other organisations, although each read model follows the chain at its own pace. */
@ApplicationScoped
public class ProjectionWaiter {
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final Duration ROUTING_WAIT_MAX = Duration.ofMillis(100);

    private final ProjectionBarrier barrier;
    private final ChainGateway chain;
    private final BooleanSupplier isOnlyValidator;
    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;

    @Inject
    ProjectionWaiter(
            ProjectionBarrier barrier,
            ChainGateway chain,
            PublicChainFacts facts,
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository) {
        this(barrier, chain, facts::isOnlyValidator, databases, codeBatchIssuerRepository);
    }

    ProjectionWaiter(
            ProjectionBarrier barrier,
            ChainGateway chain,
            BooleanSupplier isOnlyValidator,
            Databases databases,
            CodeBatchIssuerRepository codeBatchIssuerRepository) {
        this.barrier = barrier;
        this.chain = chain;
        this.isOnlyValidator = isOnlyValidator;
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
    }

    /** Returns when the read model has all that is final for anybody now, or after {@link #WAIT_MAX}. Call it outside transactions. */
    public void await(OrganisationId organisation) {
        try {
            barrier.await(organisation, finalHeight(), WAIT_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * No submission is final before some web node has routed its block. The only validator has each block first, so it asks only when its own routing
     * takes long. The question costs a pooled connection two changes of its database.
     */
    long finalHeight() throws InterruptedException {
        long head = chain.head().height();
        return isOnlyValidator.getAsBoolean() && barrier.awaitRouting(head, ROUTING_WAIT_MAX)
                ? head
                : databases.readOnlyControl(
                        () -> codeBatchIssuerRepository.cursor().routedHeight());
    }
}
