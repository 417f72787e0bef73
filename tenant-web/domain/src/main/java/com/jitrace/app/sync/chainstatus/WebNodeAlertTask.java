package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.sync.chainstatus.WebNodeAlert.State;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Tells operators when another web node's heartbeat ends without an orderly stop, and when that node runs again. */
@ApplicationScoped
class WebNodeAlertTask implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(WebNodeAlertTask.class.getName());
    static final Duration SILENCE = Duration.ofSeconds(30);

    private final Databases databases;
    private final WebNodeAlertRepository webNodeAlertRepository;
    private final HeartbeatWorker heartbeatWorker;
    private final OperatorAlertPublisher operatorAlertPublisher;
    private final WebNode node;
    private final Clock clock;
    private volatile boolean stopping;

    @Inject
    WebNodeAlertTask(
            Databases databases,
            WebNodeAlertRepository webNodeAlertRepository,
            HeartbeatWorker heartbeatWorker,
            OperatorAlertPublisher operatorAlertPublisher,
            WebNode node,
            Clock clock) {
        this.databases = databases;
        this.webNodeAlertRepository = webNodeAlertRepository;
        this.heartbeatWorker = heartbeatWorker;
        this.operatorAlertPublisher = operatorAlertPublisher;
        this.node = node;
        this.clock = clock;
    }

    @Override
    public void start(Threads threads) {
        // it runs in the turns of ValidatorAlertWorker
    }

    /** A failure must not keep the other workers from stopping. */
    @Override
    public void stop() {
        stopping = true;
        try {
            databases.inControlWithoutTransaction(() -> webNodeAlertRepository.stopped(node));
        } catch (RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "this stop could not be recorded, so other web nodes will report this one as dead",
                    e);
        }
    }

    /**
     * One turn stores a change and the next one tells it, so that a crash between the databases loses nothing.
     *
     * @param name of this node in the chain's network
     */
    void check(String name) {
        List<WebNodeAlert> alerts = databases.readOnlyControl(webNodeAlertRepository::all);
        if (alerts.stream().noneMatch(alert -> isOwn(alert) && alert.name().equals(name))) {
            write(() -> webNodeAlertRepository.register(node, name, clock.millis()));
        }
        Set<String> silent = heartbeatWorker.silentFor(SILENCE);
        for (WebNodeAlert alert : alerts) {
            WebNodeAlert next = alert.told() ? judge(alert, silent) : tell(alert);
            if (!next.equals(alert)) {
                write(() -> webNodeAlertRepository.replace(alert, next));
            }
        }
    }

    private WebNodeAlert judge(WebNodeAlert alert, Set<String> silent) {
        long now = clock.millis();
        if (isOwn(alert)) {
            return alert.state() == State.RUNNING || stopping ? alert : alert.in(State.RUNNING, now);
        }
        // a node that has just come back may still be silent in this node's last look
        boolean ranLongEnough = alert.state() == State.RUNNING && now - alert.changedAt() >= SILENCE.toMillis();
        return ranLongEnough && silent.contains(alert.node()) ? alert.in(State.DEAD, now) : alert;
    }

    private WebNodeAlert tell(WebNodeAlert alert) {
        boolean dead = alert.state() == State.DEAD;
        operatorAlertPublisher.publish(new OperatorAlertEvent(
                SecretTokens.sha256(alert.changedAt() + " " + alert.node()),
                dead ? "web-node.dead" : "web-node.running",
                alert.name(),
                dead));
        return alert.asTold();
    }

    private boolean isOwn(WebNodeAlert alert) {
        return alert.node().equals(node.id());
    }

    private void write(Runnable change) {
        databases.inControlTransaction(() -> {
            change.run();
            return true;
        });
    }
}
