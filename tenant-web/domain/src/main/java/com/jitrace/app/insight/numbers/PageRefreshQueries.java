package com.jitrace.app.insight.numbers;

import com.jitrace.app.goods.transport.VisibleTransportQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Tells open pages what is new in the signed-in organisation. */
@ApplicationScoped
public class PageRefreshQueries {
    private static final int NEWEST_MAX = 7;

    /** Every part is found by an index or in a small table, because each open page asks every second. */
    private static final String OWN = """
            SELECT CONCAT_WS('/',
              ?,
              (SELECT MAX(created_at) FROM partner),
              (SELECT MAX(id) FROM outbox),
              (SELECT COUNT(*) FROM outbox WHERE state IN ('WAITING', 'SUBMITTED')),
              (SELECT COUNT(*) FROM outbox WHERE state = 'HELD'),
              (SELECT CONCAT_WS('.', COUNT(*), SUM(done + starts)) FROM job WHERE state IN ('WAITING', 'RUNNING')),
              (SELECT CONCAT_WS('.', COUNT(*), MAX(asked_at)) FROM approval_request WHERE state = 'WAITING'),
              (SELECT SUM(ran_at + paused) FROM route), (SELECT MAX(changed_at) FROM route_receipt),
              (SELECT MAX(id) FROM notice),
              (SELECT MAX(id) FROM case_entry),
              (SELECT CONCAT_WS('.', COUNT(*), MAX(answered_at)) FROM case_question),
              (SELECT COUNT(*) FROM problem_report WHERE status = 'NEW'),
              (SELECT MAX(changed_at) FROM delivery_report),
              (SELECT MAX(changed_at) FROM despatch WHERE differs = TRUE), (SELECT MAX(changed_at) FROM despatch WHERE differs = FALSE),
              (SELECT MAX(id) FROM webhook_attempt), (SELECT MIN(due_at) FROM owner_message WHERE state = 'WAITING'),
                (SELECT MAX(due_at) FROM owner_message WHERE state = 'PUSHED'), (SELECT MAX(id) FROM owner_message),
                (SELECT MIN(due_at) FROM owner_message WHERE state = 'QUEUED'),
              (SELECT MAX(changed_at) FROM alert),
              (SELECT MAX(answered_at) FROM recall_answer),
              (SELECT CONCAT_WS('.', SUM(checks), SUM(IF(place = '', 0, checks - guessed))) FROM check_day WHERE epoch_day = ?),
              (SELECT COUNT(*) FROM supply_shipment WHERE stage IN (?)),
              (SELECT MAX(finished_at) FROM epcis_capture WHERE state = 'ENDED'),
              (SELECT COUNT(*) FROM epcis_capture WHERE state IN ('NEW', 'PLANNED', 'STORED')))""";

    private static final String OF_OPERATORS = """
            SELECT CONCAT_WS('/',
              (SELECT CONCAT_WS('.', COUNT(*), MAX(proved_at)) FROM application WHERE state = 'OPEN'),
              (SELECT COUNT(*) FROM partner_request WHERE state = 'OPEN'),
              (SELECT CONCAT_WS('.', COUNT(*), MAX(decided_at)) FROM proposal),
              (SELECT COUNT(*) FROM proposal_signature))""";

    /**
     * What one entry did with items of a batch.
     *
     * @param to the receiver of a shipment, or ""
     * @param region ISO 3166-2, or ""
     */
    public record Happening(
            long at, String act, String author, PartyId to, BatchRef ref, String region, long items, long leaf) {}

    private final Databases databases;
    private final CurrentUser user;
    private final Clock clock;
    private final VisibleTransportQueries visibleTransportQueries;
    private final Session session;
    private final MovementStepQueries movementStepQueries;

    @Inject
    PageRefreshQueries(
            Databases databases,
            CurrentUser user,
            Clock clock,
            VisibleTransportQueries visibleTransportQueries,
            Session session,
            MovementStepQueries movementStepQueries) {
        this.visibleTransportQueries = visibleTransportQueries;
        this.databases = databases;
        this.user = user;
        this.clock = clock;
        this.session = session;
        this.movementStepQueries = movementStepQueries;
    }

    /** A text that differs after a change that pages show. Blocks without anything for this organisation leave it as it is. */
    public String stamp() {
        SignedInUser who = user.required();
        String own = databases
                .inTransaction(
                        who.organisation(),
                        () -> Sql.of(
                                        OWN,
                                        ReadModelQueries.changeMarks(),
                                        Duration.ofMillis(clock.millis()).toDays(),
                                        SupplyShipmentRepository.OPEN_STAGES.stream()
                                                .map(Enum::name)
                                                .toList())
                                .texts(session))
                .getFirst();
        return who.has(Role.OPERATOR)
                ? own + "/"
                        + databases
                                .inControlTransaction(() -> Sql.of(OF_OPERATORS).texts(session))
                                .getFirst()
                : own;
    }

    /** Returns the stamp for a page that also shows this transport, which is stored in its brand's database. The id may be "". */
    public String stampWith(String transport) {
        return stamp() + visibleTransportQueries.stamp(transport);
    }

    /** The number of jobs that wait or run. */
    public long openJobs() {
        return databases.inTransaction(
                user.required().organisation(),
                () -> Sql.of("SELECT COUNT(*) FROM job WHERE state IN ('WAITING', 'RUNNING')")
                        .number(session));
    }

    /** The newest movements, newest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public List<Happening> newest() {
        return databases
                .inTransaction(user.required().organisation(), () -> movementStepQueries.newest(NEWEST_MAX))
                .stream()
                .map(moved -> new Happening(
                        moved.blockTime(),
                        moved.act(),
                        moved.author(),
                        moved.toParty(),
                        moved.ref(),
                        moved.region(),
                        moved.items(),
                        moved.leafIndex()))
                .toList();
    }
}
