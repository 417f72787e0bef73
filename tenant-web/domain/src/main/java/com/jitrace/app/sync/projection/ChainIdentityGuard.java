package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Keeps the databases with the one chain whose records they hold. */
@ApplicationScoped
public class ChainIdentityGuard {
    private final ChainGateway chain;
    private final Databases databases;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;

    @Inject
    ChainIdentityGuard(ChainGateway chain, Databases databases, CodeBatchIssuerRepository codeBatchIssuerRepository) {
        this.chain = chain;
        this.databases = databases;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
    }

    /**
     * Call it before anything is projected or sent. The first call stores the chain's id. Throws {@link StartRefusedException} if the databases belong to
     * another chain, or have seen blocks that the only validator does not have.
     */
    public void check() {
        String here = chain.genesis().chainId();
        ChainNetworkStatus network = chain.network();
        boolean alone = network.validating() && network.validators().size() == 1;
        databases.inControlTransaction(() -> {
            ControlProjectionCursor cursor = codeBatchIssuerRepository.lockCursor();
            String known = cursor.chainId().orElse(here);
            if (!known.equals(here)) {
                throw new StartRefusedException(
                        "The databases belong to the chain " + known + ", and this node holds the chain " + here
                                + ": choose the data folder and the database that belong together");
            }
            if (alone && cursor.height() > network.height()) {
                throw new StartRefusedException(
                        "The databases have seen block " + cursor.height() + ", and the chain ends at "
                                + network.height()
                                + ": put the newer chain back, or restore database and chain from one backup");
            }
            cursor.belongTo(here);
            return true;
        });
    }
}
