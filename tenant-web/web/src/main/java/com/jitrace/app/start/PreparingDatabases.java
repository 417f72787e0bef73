package com.jitrace.app.start;

import com.jitrace.app.organisation.tenancy.Provisioning;
import com.jitrace.app.organisation.tenancy.UpgradingDatabases;
import com.jitrace.app.sync.chainstatus.ChainRules;
import com.jitrace.app.sync.projection.CatchingUp;
import com.jitrace.app.sync.projection.ChainOfDatabases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Makes the databases ready for work: migrates the control database, checks that they belong to this node's chain, and waits until the node has the blocks that they know. */
@ApplicationScoped
class PreparingDatabases {
    private static final Logger LOG = Logger.getLogger(PreparingDatabases.class.getName());

    private final Provisioning provisioning;
    private final ChainOfDatabases chainOfDatabases;
    private final UpgradingDatabases upgrading;
    private final CatchingUp catching;
    private final Instance<ChainRules> rules;

    @Inject
    PreparingDatabases(
            Provisioning provisioning,
            ChainOfDatabases chainOfDatabases,
            UpgradingDatabases upgrading,
            CatchingUp catching,
            Instance<ChainRules> rules) {
        this.rules = rules;
        this.provisioning = provisioning;
        this.chainOfDatabases = chainOfDatabases;
        this.upgrading = upgrading;
        this.catching = catching;
    }

    /** @param othersMayServe a lone node opens its port before it migrates, because nobody else answers meanwhile */
    void prepare(boolean othersMayServe) {
        provisioning.provisionControl();
        // made here, because its default is in the control database and a use case could ask for it inside a
        // transaction
        LOG.log(
                Level.INFO,
                "the chain uses version {0} of the rules",
                rules.get().version());
        chainOfDatabases.check();
        if (upgrading.begin() && othersMayServe) {
            upgrading.migrateBrands();
        }
        catchUp();
    }

    /** The server opens its port after this, so a proxy asks other nodes meanwhile. */
    private void catchUp() {
        try {
            catching.await(LOG::info);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
