package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.random.RandomGenerator;

/** Chooses the references of new batches of codes. */
@ApplicationScoped
public class BatchRefGenerator {
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final CurrentUser user;
    private final ChainAvailability chainAvailability;
    private final RandomGenerator random;

    @Inject
    BatchRefGenerator(
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            CurrentUser user,
            ChainAvailability chainAvailability,
            RandomGenerator random) {
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.user = user;
        this.chainAvailability = chainAvailability;
        this.random = random;
    }

    /**
     * A batch reference for a new order; call it before the order's transaction. This node knows no batch with this reference; should two nodes
     * choose the same one at once, the chain refuses the second. Refused while the network certifies no blocks, except for background jobs.
     */
    public BatchRef unusedRef() {
        if (user.origin().isRefusedAtStandstill()) {
            chainAvailability.mustBeOpen();
        }
        BatchRef ref = newRef();
        while (codeBatchIssuerRepository.owner(ref).isPresent()) {
            ref = newRef();
        }
        return ref;
    }

    private BatchRef newRef() {
        StringBuilder ref = new StringBuilder();
        for (int i = 0; i < Code.REF_SYMBOLS; i++) {
            ref.append(CrockfordBase32.symbol(random.nextInt(CrockfordBase32.ALPHABET.length())));
        }
        return new BatchRef(ref.toString());
    }
}
