package com.jitrace.app.start;

import com.jitrace.app.consumer.availability.ScanVerdictService;
import com.jitrace.app.organisation.key.MasterKeyRotation;
import com.jitrace.app.organisation.tenancy.PublicAddressGuard;
import com.jitrace.app.restore.RestoreFinisher;
import com.jitrace.app.text.Languages;
import com.jitrace.app.web.monitoring.MonitoringServer;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Does what must be done before any work: starts the chain, answers monitors, and prepares the databases. */
@ApplicationScoped
class NodeStartup {
    private static final Logger LOG = Logger.getLogger(NodeStartup.class.getName());

    private final ApplicationSettings settings;
    private final ChainGateway chain;
    private final MonitoringServer monitoringServer;
    private final DatabaseStartup databaseStartup;
    private final PublicAddressGuard publicAddressGuard;
    private final MasterKeyRotation masterKeyRotation;
    private final RestoreFinisher restoreFinisher;
    private final ScanVerdictService scanVerdictService;

    @Inject
    NodeStartup(
            ApplicationSettings settings,
            ChainGateway chain,
            MonitoringServer monitoringServer,
            DatabaseStartup databaseStartup,
            PublicAddressGuard publicAddressGuard,
            MasterKeyRotation masterKeyRotation,
            RestoreFinisher restoreFinisher,
            ScanVerdictService scanVerdictService) {
        this.settings = settings;
        this.chain = chain;
        this.monitoringServer = monitoringServer;
        this.databaseStartup = databaseStartup;
        this.publicAddressGuard = publicAddressGuard;
        this.masterKeyRotation = masterKeyRotation;
        this.restoreFinisher = restoreFinisher;
        this.scanVerdictService = scanVerdictService;
    }

    void prepare() {
        LOG.log(Level.INFO, "{0}", settings);
        Languages.install(settings.home().resolve("languages")).forEach(LOG::warning);
        // This first call makes the server start the chain before ApplicationStart. It ends them in reverse order, so
        // the threads have ended when the chain closes. @DependsOn cannot say so: the chain's bean is in this module
        // on Payara Micro and in another one in the EAR, and a name that does not fit ends the deployment.
        LOG.log(Level.INFO, "the chain is at height {0}", chain.head().height());
        settings.monitoring().ifPresent(this::openMonitoring);
        databaseStartup.prepare();
        publicAddressGuard.check(
                settings.loopback() ? Optional.empty() : Optional.of(settings.baseUrl()), settings.movedFrom());
        finishRestoreAndKeyChange();
    }

    private void openMonitoring(InetSocketAddress address) {
        try {
            LOG.log(Level.INFO, "health checks and metrics are served at {0}:{1}", new Object[] {
                address.getHostString(), String.valueOf(monitoringServer.open(address))
            });
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the address for monitors cannot be opened (JITRACE_MONITORING): " + address, e);
        }
    }

    /** Does what the commands {@code replace-key} and {@code restore} leave to the next start, which has the newest tables. */
    private void finishRestoreAndKeyChange() {
        masterKeyRotation.finish(settings.kekFile());
        restoreFinisher.finish();
        scanVerdictService.readRestores();
    }
}
