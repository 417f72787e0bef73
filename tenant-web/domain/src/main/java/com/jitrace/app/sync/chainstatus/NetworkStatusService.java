package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Shows operators the state of the network as the node in this process sees it. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class NetworkStatusService {
    private final ChainGateway chain;

    @Inject
    NetworkStatusService(ChainGateway chain) {
        this.chain = chain;
    }

    public ChainNetworkStatus now() {
        return chain.network();
    }
}
