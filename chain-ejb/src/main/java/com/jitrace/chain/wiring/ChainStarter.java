package com.jitrace.chain.wiring;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.ChainReadAccess;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Lock;
import jakarta.ejb.LockType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.Optional;

/** Starts the node with the application, provides it as {@link ChainGateway} for injection, and closes it at the end. */
@Singleton
@Startup
@Lock(LockType.READ)
public class ChainStarter {
    private static final System.Logger LOG = System.getLogger(ChainStarter.class.getName());

    private final ChainReadAccess access = NodeSettings.readAccess(System.getProperties(), System.getenv());
    private Optional<ChainNode> opened = Optional.empty();

    @PostConstruct
    void start() {
        NodeSettings settings = NodeSettings.read(System.getProperties(), System.getenv());
        try {
            ChainNode node = ChainNode.open(settings);
            opened = Optional.of(node);
            LOG.log(Level.INFO, "chain {0} in {1}", node.node().genesis().chainId(), settings.chainFolder());
        } catch (IOException e) {
            throw new UncheckedIOException("the chain does not open: " + e.getMessage(), e);
        }
    }

    @PreDestroy
    void stop() {
        opened.ifPresent(node -> {
            try {
                node.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "closing the chain", e);
            }
        });
    }

    /** For the servlet that mounts the public read interface. */
    @Produces
    @jakarta.inject.Singleton
    public ChainHttpApi reads() {
        return new ChainHttpApi(opened.orElseThrow().node(), access);
    }

    @Produces
    @ApplicationScoped
    public ChainGateway gateway() {
        return opened.orElseThrow().node();
    }
}
