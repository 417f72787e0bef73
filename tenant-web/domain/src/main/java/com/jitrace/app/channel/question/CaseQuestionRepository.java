package com.jitrace.app.channel.question;

import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casefacts.CheckPlace;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The questions in a brand's or a partner's database, in the caller's transaction. */
@Dependent
class CaseQuestionRepository {
    /** @param account the case's assignee, or else who asked */
    record Asker(long alert, String account, String partner) {}

    /** Stands for the alert in the partner's copy, which does not tell of the brand's cases. */
    static final long RECEIVED = 0;

    private final Session session;

    @Inject
    CaseQuestionRepository(Session session) {
        this.session = session;
    }

    void add(PartnerCaseQuestion question, long alert, String askedBy) {
        PartnerCaseQuestion.AskedGoods goods = question.goods();
        Sql.of(
                        "INSERT INTO case_question (id, alert_id, asked_by, party, brand_name, product_name, lot, items, words, asked_at) VALUES (?)",
                        List.of(
                                question.id(),
                                alert,
                                askedBy,
                                question.party(),
                                question.brand(),
                                goods.product(),
                                goods.lot(),
                                goods.items(),
                                question.words(),
                                question.askedAt()))
                .execute(session);
        for (CaseItemGroup line : goods.lines()) {
            Sql.of(
                            "INSERT INTO case_question_item (question_id, ref, first_index, last_index, case_number, pallet_number, shipped_at, places, areas) VALUES (?)"
                                    + " ON DUPLICATE KEY UPDATE ref = ref",
                            List.of(
                                    question.id(),
                                    line.items().ref(),
                                    line.items().first(),
                                    line.items().last(),
                                    line.caseNumber(),
                                    line.palletNumber(),
                                    line.shipment().at(),
                                    CheckPlace.write(CheckPlace.regions(line.places())),
                                    CheckPlace.write(line.places())))
                    .execute(session);
        }
    }

    Optional<PartnerCaseQuestion> find(String id) {
        return where(Sql.of("id = ?", id)).stream().findFirst();
    }

    /** @param condition with order and limit */
    private List<PartnerCaseQuestion> where(Sql condition) {
        return Sql.of("SELECT * FROM case_question WHERE ?", condition)
                .list(
                        session,
                        row -> new PartnerCaseQuestion(
                                row.getString("id"),
                                row.getString("party"),
                                row.getString("brand_name"),
                                new PartnerCaseQuestion.AskedGoods(
                                        row.getString("product_name"),
                                        row.getString("lot"),
                                        row.getInt("items"),
                                        lines(row.getString("id"))),
                                row.getString("words"),
                                row.getLong("asked_at"),
                                row.getString("answer"),
                                row.getLong("answered_at")));
    }

    /** Locks the question; false when it has an answer already. */
    boolean answer(String id, String words, long at) {
        boolean open = !Sql.of("SELECT id FROM case_question WHERE id = ? AND answered_at = 0 FOR UPDATE", id)
                .texts(session)
                .isEmpty();
        if (open) {
            Sql.of("UPDATE case_question SET answer = ?, answered_at = ? WHERE id = ?", words, at, id)
                    .execute(session);
        }
        return open;
    }

    private List<CaseItemGroup> lines(String id) {
        return Sql.of(
                        "SELECT ref, first_index, last_index, case_number, pallet_number, shipped_at, IF(areas = '', places, areas) AS finest_places FROM case_question_item WHERE question_id = ? ORDER BY ref, first_index",
                        id)
                .list(
                        session,
                        row -> new CaseItemGroup(
                                new ItemNumberRange(
                                        row.getString("ref"), row.getInt("first_index"), row.getInt("last_index")),
                                row.getString("case_number"),
                                row.getString("pallet_number"),
                                new CaseItemGroup.Shipment(row.getLong("shipped_at"), "", "", ""),
                                CheckPlace.read(row.getString("finest_places")),
                                ""));
    }

    List<PartnerCaseQuestion> received(int rowsMax, int offset) {
        return where(Sql.of(
                "alert_id = ? ORDER BY answered_at > 0, asked_at DESC, id LIMIT ? OFFSET ?",
                RECEIVED,
                rowsMax,
                offset));
    }

    Map<String, Long> unansweredByBrand() {
        return Sql.of(
                        "SELECT brand_name, COUNT(*) FROM case_question WHERE alert_id = ? AND answered_at = 0 GROUP BY brand_name",
                        RECEIVED)
                .sums(session);
    }

    Optional<PartnerCaseQuestion> findReceived(String id) {
        return where(Sql.of("id = ? AND alert_id = ?", Sql.ascii(id), RECEIVED)).stream()
                .findFirst();
    }

    boolean hasUnanswered(long alert) {
        return Sql.of("SELECT COUNT(*) FROM case_question WHERE alert_id = ? AND answered_at = 0", alert)
                        .number(session)
                > 0;
    }

    List<Asker> askers(String id, String party) {
        return Sql.of(
                        "SELECT a.id, IF(a.assignee = '', q.asked_by, a.assignee) AS account, p.name FROM case_question q JOIN alert a ON a.id = q.alert_id"
                                + " JOIN partner p ON p.party_id = q.party WHERE q.id = ? AND q.party = ?",
                        id,
                        party)
                .list(session, row -> new Asker(row.getLong("id"), row.getString("account"), row.getString("name")));
    }
}
