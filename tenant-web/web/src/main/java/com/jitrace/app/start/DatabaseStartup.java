package com.jitrace.app.start;

import com.jitrace.app.organisation.tenancy.DatabaseProvisioner;
import com.jitrace.app.organisation.tenancy.DatabaseUpgrader;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.projection.CatchUpState;
import com.jitrace.app.sync.projection.ChainIdentityGuard;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Makes the databases ready for work: migrates the control database, checks that they belong to this node's chain, and waits until the node has the blocks that they know. */
@ApplicationScoped
class DatabaseStartup {
    private static final Logger LOG = Logger.getLogger(DatabaseStartup.class.getName());

    private final DatabaseProvisioner databaseProvisioner;
    private final ChainIdentityGuard chainIdentityGuard;
    private final DatabaseUpgrader databaseUpgrader;
    private final CatchUpState catchUpState;
    private final Instance<ChainRulesVersion> rules;

    @Inject
    DatabaseStartup(
            DatabaseProvisioner databaseProvisioner,
            ChainIdentityGuard chainIdentityGuard,
            DatabaseUpgrader databaseUpgrader,
            CatchUpState catchUpState,
            Instance<ChainRulesVersion> rules) {
        this.rules = rules;
        this.databaseProvisioner = databaseProvisioner;
        this.chainIdentityGuard = chainIdentityGuard;
        this.databaseUpgrader = databaseUpgrader;
        this.catchUpState = catchUpState;
    }

    /** The organisations' databases are migrated after the port has opened, so that an upgrade pauses only briefly. */
    void prepare() {
        databaseProvisioner.provisionControl();
        // made here, because its default is in the control database and a use case could ask for it inside a
        // transaction
        LOG.log(
                Level.INFO,
                "the chain uses version {0} of the rules",
                rules.get().version());
        chainIdentityGuard.check();
        databaseUpgrader.begin();
        catchUp();
    }

    /** The server opens its port after this, so a proxy asks other nodes meanwhile. */
    private void catchUp() {
        try {
            catchUpState.await(LOG::info);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
