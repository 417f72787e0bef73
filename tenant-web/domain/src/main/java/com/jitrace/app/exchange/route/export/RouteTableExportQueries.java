package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import com.jitrace.app.sync.readmodel.GoodsSumQueries;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.WhereaboutsQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The organisation's certified movements and its stock as tables. They name batches and counts, never codes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class RouteTableExportQueries {
    static final int MOVEMENT_ROWS_MAX = 10_000;
    static final int STOCK_ROWS_MAX = 100_000;
    private static final List<String> ACTS =
            List.of("release", "commission", "ship", "receive", "sell", "return", "cancel", "destroy", "correct");

    private record BatchRow(String cursor, BatchRef ref, List<Object> cells) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final OrganisationDirectory organisationDirectory;
    private final Session session;
    private final EntryFeedQueries entryFeedQueries;
    private final WhereaboutsQueries whereaboutsQueries;

    @Inject
    RouteTableExportQueries(
            UnitOfWork unitOfWork,
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            OrganisationDirectory organisationDirectory,
            Session session,
            EntryFeedQueries entryFeedQueries,
            WhereaboutsQueries whereaboutsQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.organisationDirectory = organisationDirectory;
        this.session = session;
        this.entryFeedQueries = entryFeedQueries;
        this.whereaboutsQueries = whereaboutsQueries;
    }

    /** What follows the cursor, which is a step's place in the chain and so outlasts a rebuild of the read model. */
    Optional<OutgoingFile.Next> movements(String cursor, String format) {
        List<Long> after = Stream.of((cursor.isEmpty() ? "-1/0" : cursor).split("/"))
                .map(Long::valueOf)
                .toList();
        Map<String, String> parties = goodsNameQueries.parties();
        ItemJourneyStep.Id last =
                new ItemJourneyStep.Id(after.getFirst(), after.getLast().intValue());
        Collection<PartyId> ownParties = goodsNameQueries.ownParties();
        List<BatchRow> rows = unitOfWork
                .inTransaction(() -> entryFeedQueries.movementsAfter(
                        last, ACTS, ownParties, Sql.of("SELECT ref FROM code_batch"), MOVEMENT_ROWS_MAX))
                .stream()
                .map(step -> movement(step, parties))
                .toList();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutgoingFile.Next(
                        table("movements", "first last items act time by to region id", rows)
                                .as(format),
                        rows.getLast().cursor(),
                        rows.size() == MOVEMENT_ROWS_MAX));
    }

    private static BatchRow movement(EntryFeedQueries.Movement step, Map<String, String> parties) {
        String id = step.leafIndex() + "/" + step.part();
        return new BatchRow(
                id,
                step.ref(),
                List.of(
                        step.firstIndex(),
                        step.lastIndex(),
                        step.lastIndex() - step.firstIndex() + 1,
                        step.act(),
                        Instant.ofEpochMilli(step.happenedAt()),
                        nameOf(step.author(), parties),
                        nameOf(step.toParty(), parties),
                        step.region(),
                        id));
    }

    /** The whole stock, unless it is as in the last file, whose hash the cursor is. */
    Optional<OutgoingFile.Next> stock(String cursor, String format) {
        Map<String, String> parties = goodsNameQueries.parties();
        Sql followed = GoodsSumQueries.isFollowedBy(goodsNameQueries.ownParties());
        List<BatchRow> held =
                unitOfWork
                        .inTransaction(() -> whereaboutsQueries.releasedHoldings(followed, STOCK_ROWS_MAX + 1))
                        .stream()
                        .map(one -> new BatchRow(
                                "",
                                one.ref(),
                                List.of(
                                        one.items(),
                                        nameOf(one.custodian(), parties),
                                        nameOf(one.addressee(), parties),
                                        one.place())))
                        .toList();
        if (held.size() > STOCK_ROWS_MAX) {
            throw new IntegrationRouteException("routes.stock-too-large", STOCK_ROWS_MAX);
        }
        OutgoingSpreadsheet table = table("stock", "items holder to region", held);
        return Optional.of(SecretTokens.sha256(table.csv()))
                .filter(hash -> !hash.equals(cursor))
                .map(hash -> new OutgoingFile.Next(table.as(format), hash, false));
    }

    private static String nameOf(PartyId party, Map<String, String> names) {
        return names.getOrDefault(party.value(), party.value());
    }

    private OutgoingSpreadsheet table(String name, String columns, List<BatchRow> rows) {
        Sql query = Sql.of(
                "SELECT p.gtin, p.name, b.ref FROM code_batch b JOIN product p ON p.id = b.product_id WHERE b.ref IN (?)",
                rows.stream().map(BatchRow::ref).collect(Collectors.toSet()));
        Map<String, List<String>> batches = new HashMap<>();
        for (Party party : organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED)) {
            databases
                    .readOnly(
                            party.tenant(),
                            () -> query.list(
                                    session,
                                    row -> List.of(row.getString("gtin"), row.getString("name"), row.getString("ref"))))
                    .forEach(batch -> batches.put(batch.getLast(), batch));
        }
        return new OutgoingSpreadsheet(
                name,
                List.of(("gtin product batch " + columns).split(" ")),
                rows.stream()
                        .map(one -> Stream.<Object>concat(
                                        batches
                                                .getOrDefault(
                                                        one.ref().value(),
                                                        List.of(
                                                                "",
                                                                "",
                                                                one.ref().value()))
                                                .stream(),
                                        one.cells().stream())
                                .toList())
                        .toList());
    }
}
