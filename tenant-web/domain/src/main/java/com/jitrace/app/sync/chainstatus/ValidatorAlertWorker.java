package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.chainstatus.ValidatorAlert.State;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ValidatorCount;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells operators when a validator or the whole chain stops signing, and when that ends. Each web node has a view of its own, so a fault begins only
 * when none of them has seen a recent signature, and ends only with a newer one.
 */
@ApplicationScoped
class ValidatorAlertWorker implements BackgroundWork {
    /** Spares a busy chain a write in each turn. */
    private static final long STORE_EACH_MILLIS = 10_000;

    private final ChainGateway chain;
    private final Databases databases;
    private final ValidatorAlertRepository validatorAlertRepository;
    private final OperatorAlertPublisher operatorAlertPublisher;
    private final WebNodeAlertTask webNodeAlertTask;
    private final Clock clock;

    @Inject
    ValidatorAlertWorker(
            ChainGateway chain,
            Databases databases,
            ValidatorAlertRepository validatorAlertRepository,
            OperatorAlertPublisher operatorAlertPublisher,
            WebNodeAlertTask webNodeAlertTask,
            Clock clock) {
        this.chain = chain;
        this.databases = databases;
        this.validatorAlertRepository = validatorAlertRepository;
        this.operatorAlertPublisher = operatorAlertPublisher;
        this.webNodeAlertTask = webNodeAlertTask;
        this.clock = clock;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.VALIDATORS;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        ChainNetworkStatus network = chain.network();
        check(network);
        webNodeAlertTask.check(network.self());
        return NextWorkTurn.WHEN_WOKEN;
    }

    /** One turn stores a change and the next one tells it, so that a crash between the databases loses nothing. */
    void check(ChainNetworkStatus network) {
        List<ValidatorAlert> alerts = databases.readOnlyControl(validatorAlertRepository::all);
        Stream.concat(
                        Stream.of(ValidatorAlert.CHAIN),
                        network.validators().stream().map(ChainNetworkStatus.Validator::name))
                .filter(subject ->
                        alerts.stream().noneMatch(alert -> alert.subject().equals(subject)))
                .forEach(subject -> write(() -> validatorAlertRepository.addIfAbsent(subject)));
        // with the first block after a standstill, the slowest validator's vote may still be on its way
        boolean stoodStill = alerts.stream()
                .anyMatch(alert -> alert.subject().equals(ValidatorAlert.CHAIN) && alert.state() == State.MISSING);
        boolean blocksAreSigned = !stoodStill && ValidatorCount.of(network).hasRecentBlock();
        for (ValidatorAlert alert : alerts) {
            ValidatorAlert next = alert.told() ? judge(alert, network, blocksAreSigned) : tell(alert);
            if (!next.equals(alert)) {
                write(() -> validatorAlertRepository.replace(alert, next));
            }
        }
    }

    private ValidatorAlert judge(ValidatorAlert alert, ChainNetworkStatus network, boolean blocksAreSigned) {
        ValidatorCount count = ValidatorCount.of(network);
        if (alert.subject().equals(ValidatorAlert.CHAIN)) {
            return judge(alert, network.time().filter(time -> count.hasRecentBlock()), count.standsStill());
        } else if (!blocksAreSigned) {
            return alert;
        }
        boolean missing = count.missing().contains(alert.subject());
        return network.validators().stream()
                .filter(validator -> validator.name().equals(alert.subject()))
                .findFirst()
                .map(validator -> judge(alert, validator.signedTime().filter(time -> !missing), missing))
                .orElseGet(() -> alert.state() == State.MISSING ? alert.in(State.REMOVED, clock.millis()) : alert);
    }

    private ValidatorAlert judge(ValidatorAlert alert, Optional<Long> signedAt, boolean missing) {
        long now = clock.millis();
        if (missing && now - alert.signedAt() > ValidatorCount.RECENT_MILLIS) {
            return alert.in(State.MISSING, now);
        }
        return signedAt.filter(time -> time - alert.signedAt() >= STORE_EACH_MILLIS)
                .map(time -> alert.signed(time).in(State.SIGNING, now))
                .orElse(alert);
    }

    private ValidatorAlert tell(ValidatorAlert alert) {
        OperatorAlertEvent event = new OperatorAlertEvent(
                SecretTokens.sha256(alert.changedAt() + " " + alert.subject()),
                (alert.subject().equals(ValidatorAlert.CHAIN) ? "chain." : "validator.")
                        + alert.state().name().toLowerCase(Locale.ROOT),
                alert.subject(),
                alert.state() == State.MISSING);
        operatorAlertPublisher.publish(event);
        return alert.asTold();
    }

    private void write(Runnable change) {
        databases.inControlTransaction(() -> {
            change.run();
            return true;
        });
    }
}
