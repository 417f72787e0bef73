package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The quality notices in an organisation's database, in the caller's transaction. */
@Dependent
class QualityNoticeRepository {
    /** The notice for one manufacturer. */
    record Message(NoticeDelivery delivery, QualityNotice notice, List<ItemNumberRange> items) {}

    static final int ROWS_MAX = 500;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final Session session;

    @Inject
    QualityNoticeRepository(Session session) {
        this.session = session;
    }

    /** Newest first. */
    List<QualityNotice> all(int offset) {
        return session.createQuery("from QualityNotice n order by n.enteredAt desc, n.id", QualityNotice.class)
                .setFirstResult(offset)
                .setMaxResults(ROWS_MAX)
                .list();
    }

    Optional<QualityNotice> find(String id) {
        return ID.matcher(id).matches() ? Optional.ofNullable(session.find(QualityNotice.class, id)) : Optional.empty();
    }

    /** A notice that this organisation handles, locked for a change: other transactions wait until this one ends. */
    Optional<QualityNotice> handled(String id) {
        return ID.matcher(id).matches()
                ? RowLocks.lock(session, QualityNotice.class, id)
                        .filter(found -> found.state() != QualityNotice.State.GIVEN)
                : Optional.empty();
    }

    List<QualityNoticeItems> items(QualityNotice notice) {
        return session.createQuery(
                        "from QualityNoticeItems i where i.id.noticeId = :notice order by i.id.place",
                        QualityNoticeItems.class)
                .setParameter("notice", notice.id())
                .list();
    }

    QualityNoticeGoods goods(QualityNotice notice) {
        return new QualityNoticeGoods(
                notice.lot(),
                items(notice).stream().map(QualityNoticeItems::stretch).toList());
    }

    /**
     * Stores the items that a notice covers.
     *
     * @param telling id of the delivery, or "" when this organisation handles the notice
     */
    void keep(QualityNotice notice, String telling, List<ItemNumberRange> stretches, int place) {
        for (int i = 0; i < stretches.size(); i++) {
            session.persist(new QualityNoticeItems(notice.id(), place + i, telling, stretches.get(i)));
        }
    }

    QualityNoticeRecallState recall(QualityNotice notice) {
        return QualityNoticeRecallState.of(steps(notice).stream()
                .filter(step -> step.state() == QualityNotice.State.RECALL_ASKED)
                .flatMap(step -> step.outcome().stream())
                .map(approval -> session.find(ApprovalRequest.class, approval).state())
                .collect(Collectors.toSet()));
    }

    /** Oldest first. */
    List<NoticeHandlingStep> steps(QualityNotice notice) {
        return session.createQuery(
                        "from NoticeHandlingStep s where s.id.noticeId = :notice order by s.id.place",
                        NoticeHandlingStep.class)
                .setParameter("notice", notice.id())
                .list();
    }

    /** Adds a step to a locked notice. */
    void step(QualityNotice notice, Deed deed) {
        int place = steps(notice).size() + 1;
        session.persist(new NoticeHandlingStep(
                new NoticeHandlingStep.Id(notice.id(), place),
                deed.done(),
                deed.by(),
                deed.now(),
                deed.words(),
                deed.outcome()));
        session.flush();
    }

    /** The notices that count as held and have placed this hold, locked for a change. */
    List<QualityNotice> holding(String hold) {
        return Sql.of(
                        "SELECT DISTINCT n.id FROM quality_notice n JOIN quality_notice_step s ON s.notice_id = n.id"
                                + " WHERE n.held_at > 0 AND s.state = 'HELD' AND s.outcome LIKE ? ORDER BY n.id",
                        Sql.containing(hold))
                .texts(session)
                .stream()
                .flatMap(id -> handled(id).stream())
                .toList();
    }

    /** All that the notice has placed, lifted or not. */
    List<PartHold> holds(QualityNotice notice) {
        return steps(notice).stream()
                .filter(step -> step.state() == QualityNotice.State.HELD)
                .flatMap(step -> step.outcome().stream())
                .map(id -> session.find(PartHold.class, id))
                .toList();
    }

    void stepOfLifting(QualityNotice notice, PartHold lifted) {
        session.persist(new NoticeHandlingStep(
                new NoticeHandlingStep.Id(notice.id(), steps(notice).size() + 1), lifted));
    }

    /** A step to be added to a notice. */
    record Deed(QualityNotice.State done, SignedInUser by, long now, String words, List<String> outcome) {}

    List<NoticeDelivery> tellings(QualityNotice notice) {
        return session.createQuery(
                        "from NoticeDelivery t where t.noticeId = :notice order by t.id", NoticeDelivery.class)
                .setParameter("notice", notice.id())
                .list();
    }

    List<QualityNotice> warningCustomers() {
        return session.createQuery("from QualityNotice n where n.warnsCustomers", QualityNotice.class)
                .list();
    }

    /** Those from this source that have not ended, locked for a change. */
    List<QualityNotice> passedOnBy(String source) {
        return session
                .createQuery(
                        "select n.id from QualityNotice n where n.source = :source and n.endedAt = 0 order by n.id",
                        String.class)
                .setParameter("source", source)
                .list()
                .stream()
                .flatMap(id -> handled(id).stream())
                .toList();
    }

    /** Without entities, because a maker's warning can have any number of ranges. */
    ItemSet pieces(QualityNotice notice) {
        return ItemSet.of(Sql.of(
                        "SELECT ref, first_index, last_index FROM quality_notice_item WHERE notice_id = ?", notice.id())
                .list(
                        session,
                        row -> new ItemNumberRange(
                                new BatchRef(row.getString("ref")),
                                row.getInt("first_index"),
                                row.getInt("last_index"))));
    }

    void replaceItems(QualityNotice notice, ItemSet items) {
        session.flush();
        Sql.of("DELETE FROM quality_notice_item WHERE notice_id = ?", notice.id())
                .execute(session);
        List<List<Object>> rows = new ArrayList<>();
        items.stretches()
                .forEach(some -> rows.add(List.of(notice.id(), rows.size(), some.ref(), some.first(), some.last())));
        Sql.insert(
                session, "INSERT INTO quality_notice_item (notice_id, place, ref, first_index, last_index)", rows, "");
    }

    Message message(QualityNoticeSentEvent given) {

        QualityNotice notice = this.find(given.notice()).orElseThrow();
        return new Message(
                session.find(NoticeDelivery.class, given.delivery()),
                notice,
                this.items(notice).stream()
                        .filter(some -> some.telling().equals(given.delivery()))
                        .map(QualityNoticeItems::stretch)
                        .toList());
    }

    Optional<NoticeDelivery> findNoticeDelivery(String id) {
        return Optional.ofNullable(session.find(NoticeDelivery.class, id));
    }

    void insert(QualityNotice qualityNotice) {
        session.persist(qualityNotice);
    }

    void insert(NoticeDelivery noticeDelivery) {
        session.persist(noticeDelivery);
    }

    long countOpen() {
        return Sql.of("SELECT COUNT(*) FROM quality_notice WHERE state NOT IN ('GIVEN', 'CLOSED')")
                .number(session);
    }
}
