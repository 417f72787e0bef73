package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casefacts.CheckPlace;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The questions in a brand's or a partner's database, with their items. */
interface CaseQuestionRepository {
    /** @param account the case's assignee, or else who asked */
    record Asker(long alert, String account, String partner) {}

    Session session();

    default void add(CaseQuestion question, List<CaseItemGroup> lines) {
        session().persist(question);
        for (CaseItemGroup line : lines) {
            Sql.of(
                            "INSERT INTO case_question_item (question_id, ref, first_index, last_index, case_number, pallet_number, shipped_at, places, areas) VALUES (?)"
                                    + " ON DUPLICATE KEY UPDATE ref = ref",
                            List.of(
                                    question.getId(),
                                    line.items().ref(),
                                    line.items().first(),
                                    line.items().last(),
                                    line.caseNumber(),
                                    line.palletNumber(),
                                    line.shipment().at(),
                                    CheckPlace.write(CheckPlace.regions(line.places())),
                                    CheckPlace.write(line.places())))
                    .execute(session());
        }
    }

    /** For a question that exists. */
    default CaseQuestion lock(String id) {
        return RowLocks.lock(session(), CaseQuestion.class, id).orElseThrow();
    }

    @HQL("from CaseQuestion where id = :id")
    Optional<CaseQuestion> byId(String id);

    default Optional<PartnerCaseQuestion> find(String id) {
        return byId(id).map(this::withLines);
    }

    /** The stored id of a received question, for an id that a user has typed. */
    default Optional<String> findReceivedId(String typed) {
        return idOfAlert(Sql.ascii(typed), CaseQuestion.RECEIVED);
    }

    @HQL("select id from CaseQuestion where id = :id and alertId = :alert")
    Optional<String> idOfAlert(String id, long alert);

    /** The open ones, then the answered ones, each newest first. */
    default List<PartnerCaseQuestion> received(int rowsMax, int offset) {
        return openFirst(CaseQuestion.RECEIVED, Instant.EPOCH)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list()
                .stream()
                .map(this::withLines)
                .toList();
    }

    @HQL(
            "from CaseQuestion where alertId = :alert order by case when answeredAt = :never then 0 else 1 end, askedAt desc, id")
    SelectionQuery<CaseQuestion> openFirst(long alert, Instant never);

    default boolean hasUnanswered(long alert) {
        return countAnsweredAt(alert, Instant.EPOCH) > 0;
    }

    @HQL("select count(*) from CaseQuestion where alertId = :alert and answeredAt = :time")
    long countAnsweredAt(long alert, Instant time);

    private PartnerCaseQuestion withLines(CaseQuestion question) {
        return question.withLines(lines(question.getId()));
    }

    private List<CaseItemGroup> lines(String id) {
        return Sql.of(
                        "SELECT ref, first_index, last_index, case_number, pallet_number, shipped_at, IF(areas = '', places, areas) AS finest_places FROM case_question_item WHERE question_id = ? ORDER BY ref, first_index",
                        id)
                .list(
                        session(),
                        row -> new CaseItemGroup(
                                new ItemNumberRange(
                                        new BatchRef(row.getString("ref")),
                                        row.getInt("first_index"),
                                        row.getInt("last_index")),
                                row.getString("case_number"),
                                row.getString("pallet_number"),
                                new CaseItemGroup.Shipment(row.getLong("shipped_at"), "", "", ""),
                                CheckPlace.read(row.getString("finest_places")),
                                ""));
    }

    default Map<String, Long> unansweredByBrand() {
        return Sql.of(
                        "SELECT brand_name, COUNT(*) FROM case_question WHERE alert_id = ? AND answered_at = 0 GROUP BY brand_name",
                        CaseQuestion.RECEIVED)
                .sums(session());
    }

    default List<Asker> askers(String id, PartyId party) {
        return Sql.of(
                        "SELECT a.id, IF(a.assignee = '', q.asked_by, a.assignee) AS account, p.name FROM case_question q JOIN alert a ON a.id = q.alert_id"
                                + " JOIN partner p ON p.party_id = q.party WHERE q.id = ? AND q.party = ?",
                        id,
                        party)
                .list(session(), row -> new Asker(row.getLong("id"), row.getString("account"), row.getString("name")));
    }
}
