package com.jitrace.app.start;

import com.jitrace.app.consumer.scananalysis.CountingChecks;
import com.jitrace.app.organisation.event.DispatchLoop;
import com.jitrace.app.organisation.job.JobLoop;
import com.jitrace.app.organisation.notification.MailLoop;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Provisioning;
import com.jitrace.app.start.demo.DemoSeeding;
import com.jitrace.app.sync.outbox.SendingLoop;
import com.jitrace.app.sync.projection.CatchingUp;
import com.jitrace.app.sync.projection.ChainOfDatabases;
import com.jitrace.app.sync.projection.ProjectionLoop;
import com.jitrace.app.web.monitoring.Monitoring;
import com.jitrace.app.web.monitoring.RequestsInFlight;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Starts the application: migrates the databases, lets the node catch up, then starts the threads for the outbox, the projection and the jobs, then
 * creates the demo data.
 */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class ApplicationStart {
    private static final Logger LOG = Logger.getLogger(ApplicationStart.class.getName());
    private static final long STOP_MILLIS_MAX = 10_000;

    @Resource
    private ManagedThreadFactory threads;

    @Inject
    private Settings settings;

    @Inject
    private ChainGateway chain;

    @Inject
    private Provisioning provisioning;

    @Inject
    private ChainOfDatabases chainOfDatabases;

    @Inject
    private CatchingUp catching;

    @Inject
    private Organisations organisations;

    @Inject
    private SendingLoop sending;

    @Inject
    private ProjectionLoop projection;

    @Inject
    private CountingChecks checks;

    @Inject
    private DispatchLoop events;

    @Inject
    private JobLoop jobs;

    @Inject
    private MailLoop mail;

    @Inject
    private DemoSeeding demo;

    @Inject
    private OperatorLinks operators;

    @Inject
    private Monitoring monitoring;

    @Inject
    private RequestsInFlight requests;

    @Inject
    private Started started;

    private final List<Thread> running = new ArrayList<>();

    @PostConstruct
    void start() {
        LOG.log(Level.INFO, "{0}", settings);
        // This first call makes the server start the chain before this bean. It ends them in reverse order, so the
        // threads below have ended when the chain closes. @DependsOn cannot say so: the chain's bean is in this module
        // on Payara Micro and in another one in the EAR, and a name that does not fit ends the deployment.
        LOG.log(Level.INFO, "the chain stands at height {0}", chain.head().height());
        settings.monitoring().ifPresent(this::openMonitoring);
        provisioning.provisionControl();
        chainOfDatabases.check();
        organisations.migrateAll();
        catchUp();
        run("jitrace-projection", projection::watch);
        for (int i = 1; i <= ProjectionLoop.FOLLOWERS; i++) {
            run("jitrace-follower-" + i, projection::follow);
        }
        run("jitrace-sending", sending::run);
        run("jitrace-checks", checks::run);
        for (int i = 1; i <= DispatchLoop.THREADS; i++) {
            run("jitrace-events-" + i, events::run);
        }
        run("jitrace-mail", mail::run);
        jobs.resume();
        for (int i = 1; i <= JobLoop.JOBS_AT_ONCE_MAX; i++) {
            run("jitrace-job-" + i, jobs::run);
        }
        if (settings.demo()) {
            run("jitrace-demo", demo::seed);
        } else {
            run("jitrace-operators", operators::write);
        }
        started.complete();
    }

    /** The server opens its port after this, so a proxy asks other nodes meanwhile. */
    private void catchUp() {
        try {
            catching.await(LOG::info);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void openMonitoring(InetSocketAddress address) {
        try {
            LOG.log(Level.INFO, "monitors are answered at {0}:{1}", new Object[] {
                address.getHostString(), String.valueOf(monitoring.open(address))
            });
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the address for monitors cannot be opened (JITRACE_MONITORING): " + address, e);
        }
    }

    private void run(String name, Runnable loop) {
        Thread thread = threads.newThread(loop);
        thread.setName(name);
        thread.start();
        running.add(thread);
    }

    @PreDestroy
    void stop() {
        requests.finish();
        jobs.stop();
        running.forEach(Thread::interrupt);
        for (Thread thread : running) {
            try {
                thread.join(STOP_MILLIS_MAX);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
