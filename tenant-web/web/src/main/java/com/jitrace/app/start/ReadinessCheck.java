package com.jitrace.app.start;

import com.jitrace.app.organisation.key.MasterKeyChecker;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.NewerSchemaGuard;
import com.jitrace.app.sync.projection.CatchUpState;
import com.jitrace.app.web.monitoring.HealthResponses;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import com.jitrace.chain.gateway.ValidatorCount;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.hibernate.exception.JDBCConnectionException;

/**
 * Reports whether requests can be served: the database answers, the organisations' keys open, and the node has caught up and has not halted. A
 * negative answer names the cause.
 */
@Readiness
@ApplicationScoped
public class ReadinessCheck implements HealthCheck {
    private final MasterKeyChecker masterKeyChecker;
    private final ChainGateway chain;
    private final CatchUpState catchUpState;
    private final StartupState startupState;
    private final Databases databases;
    private final DatabaseDeadline.Limit limit;
    private final DatabasePingQueries databasePingQueries;
    private final NewerSchemaGuard newerSchemaGuard;

    @Inject
    ReadinessCheck(
            MasterKeyChecker masterKeyChecker,
            ChainGateway chain,
            CatchUpState catchUpState,
            StartupState startupState,
            Databases databases,
            DatabaseDeadline.Limit limit,
            DatabasePingQueries databasePingQueries,
            NewerSchemaGuard newerSchemaGuard) {
        this.limit = limit;
        this.databases = databases;
        this.masterKeyChecker = masterKeyChecker;
        this.chain = chain;
        this.catchUpState = catchUpState;
        this.startupState = startupState;
        this.databasePingQueries = databasePingQueries;
        this.newerSchemaGuard = newerSchemaGuard;
    }

    @Override
    public HealthCheckResponse call() {
        if (!startupState.done()) {
            return HealthCheckResponse.named("jitrace")
                    .withData(HealthResponses.START, "not finished")
                    .down()
                    .build();
        }
        try (DatabaseDeadline deadline = limit.forReading()) {
            return examine();
        } catch (JDBCConnectionException e) {
            return HealthCheckResponse.named("jitrace")
                    .withData(
                            "database",
                            "does not answer: " + e.getSQLException().getMessage())
                    .down()
                    .build();
        }
    }

    private HealthCheckResponse examine() {
        String database = database();
        String opened = database.equals("ok") ? keys() : "not known";
        Optional<String> lack = database.equals("ok") ? lack() : Optional.empty();
        ChainHead head = chain.head();
        HealthCheckResponseBuilder answer = HealthCheckResponse.named("jitrace")
                .withData("database", database)
                .withData("keys", opened)
                .withData("chain", head.haltReason().orElse("ok"))
                .withData("height", head.height());
        lack.ifPresent(why -> answer.withData("blocks", why));
        // the node stays ready, because reading still works
        chain.standstill().ifPresent(why -> answer.withData("standstill", why.sentence()));
        ValidatorCount count = ValidatorCount.of(chain.network());
        answer.withData("validators", count.sentence());
        if (!count.missing().isEmpty()) {
            answer.withData("validatorsMissing", String.join(", ", count.missing()));
        }
        return answer.status(opened.equals("ok") && head.haltReason().isEmpty() && lack.isEmpty())
                .build();
    }

    private Optional<String> lack() {
        try {
            return catchUpState.lack();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("not known");
        }
    }

    private String keys() {
        try {
            masterKeyChecker.check();
            return "ok";
        } catch (IllegalStateException e) {
            return DatabaseDeadline.wasMissed() ? "not known" : String.valueOf(e.getMessage());
        }
    }

    private String database() {
        if (newerSchemaGuard.isOutdated()) {
            return NewerSchemaGuard.SENTENCE;
        }
        try {
            databases.readOnlyControl(databasePingQueries::ping);
            return "ok";
        } catch (RuntimeException e) {
            return "does not answer: " + e.getClass().getSimpleName();
        }
    }
}
