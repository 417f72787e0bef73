package com.jitrace.app.governance.territory;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.Session;

/** The territories in the open database of a brand. Lists have the oldest row first. */
@Dependent
class TerritoryRepository {
    private record Stored(PartyId party, String authorisation, String areas, long fromTime, String replaces) {
        TerritoryDecision row() {
            return new TerritoryDecision(party, authorisation, words(areas), fromTime, words(replaces));
        }

        private static Set<String> words(String text) {
            return text.isEmpty() ? Set.of() : Set.of(text.split(" ", -1));
        }
    }

    private final Session session;

    @Inject
    TerritoryRepository(Session session) {
        this.session = session;
    }

    /** @param commitment of its note on the chain, or "" */
    record NewRow(TerritoryDecision row, long revokeAt, String commitment) {}

    void add(List<NewRow> added, String account, long now) {
        Sql.insert(
                session,
                "INSERT INTO territory (party, authorisation, areas, from_time, replaces, revoke_at, commitment, created_by, created_at)",
                added.stream()
                        .map(one -> List.<Object>of(
                                one.row().party(),
                                one.row().authorisation(),
                                String.join(" ", new TreeSet<>(one.row().areas())),
                                one.row().from(),
                                String.join(" ", new TreeSet<>(one.row().replaces())),
                                one.revokeAt(),
                                one.commitment(),
                                account,
                                now))
                        .toList(),
                "");
    }

    /** When the next replaced authorisations are due to be revoked. */
    ScheduledTask.Schedule revocationSchedule() {
        return look -> Sql.of(
                        "SELECT COALESCE(MIN(revoke_at), ?) FROM territory WHERE revoke_at > 0", ScheduledTask.NEVER)
                .number(session);
    }

    /** The rows whose replaced authorisations are due to be revoked; each is returned once. */
    List<TerritoryDecision> takeDue(long now) {
        List<Long> ids = Sql.of("SELECT id FROM territory WHERE revoke_at BETWEEN 1 AND ? FOR UPDATE", now)
                .list(session, row -> row.getLong("id"));
        Sql.of("UPDATE territory SET revoke_at = 0 WHERE id IN (?)", ids).execute(session);
        return rows(Sql.of("id IN (?)", ids));
    }

    List<TerritoryDecision> of(Collection<PartyId> parties) {
        return rows(Sql.of("party IN (?)", parties));
    }

    List<TerritoryDecision> of(PartyId party) {
        return rows(Sql.of("party = ?", party));
    }

    private List<TerritoryDecision> rows(Sql condition) {
        return Sql.of(
                        "SELECT party, authorisation, areas, from_time, replaces FROM territory WHERE ? ORDER BY id",
                        condition)
                .list(session, Stored.class)
                .stream()
                .map(Stored::row)
                .toList();
    }
}
