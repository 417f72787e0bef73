package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.trace.Origin;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Sends a manufacturer's quality notice to the suppliers that made the goods. Both sides read the same row, so they see the same state. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class SendingClaims {
    public static final int ANSWER_DAYS_MAX = 365;
    public static final int USUAL_ANSWER_DAYS = 7;

    /** The result. */
    public enum Outcome {
        SENT,
        DAYS,
        NOT_OPEN,
        NO_SUPPLIER
    }

    /** Where a notice stands with one supplier. */
    public record Standing(String supplier, Claim.State state) {}

    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final Events events;
    private final Clock clock;

    @Inject
    SendingClaims(UnitOfWork unitOfWork, ReadModelQueries readModelQueries, Events events, Clock clock) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.events = events;
        this.clock = clock;
    }

    /** Sends an own, open notice to each supplier that does not have it yet. */
    public Outcome send(String notice, int answerDays) {
        if (answerDays < 1 || answerDays > ANSWER_DAYS_MAX) {
            return Outcome.DAYS;
        }
        LocalDate due = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(answerDays);
        Optional<Map<String, String>> sent = unitOfWork.inOwnDatabase(session -> new QualityNoticeRepository(session)
                .handled(notice)
                .filter(found -> found.isOpen() && found.fromParty().isEmpty())
                .map(found -> keep(session, found, due)));

        return sent.map(claims -> claims.isEmpty() ? Outcome.NO_SUPPLIER : Outcome.SENT)
                .orElse(Outcome.NOT_OPEN);
    }

    /** Returns the ids of the new claims by the supplier's party. */
    private Map<String, String> keep(Session session, QualityNotice notice, LocalDate due) {
        Goods goods = new QualityNoticeRepository(session).goods(notice);
        Map<String, String> claims = new TreeMap<>();
        List<String> makers = Sql.of(
                        "SELECT DISTINCT author FROM rm_event WHERE ref IN (?) AND act = 'commission' AND author IN (SELECT party_id FROM partner)"
                                + " AND author NOT IN (SELECT party_id FROM quality_claim WHERE notice_id = ?)",
                        goods.items().stream().map(Origin.Stretch::ref).toList(),
                        notice.id())
                .texts(session);
        for (String party : makers) {
            List<Origin.Stretch> share = goods.within(goods.items().stream()
                            .flatMap(some -> readModelQueries.handled(session, some.ref(), some.span(), Set.of(party)).stream()
                                    .map(span -> new Origin.Stretch(some.ref(), span)))
                            .toList())
                    .items();
            if (!share.isEmpty()) {
                String id = unitOfWork.newId();
                Sql.of(
                                "INSERT INTO quality_claim (id, notice_id, party_id, items, state, due_day, sent_by, sent_at, changed_at) VALUES (?)",
                                List.of(
                                        id,
                                        notice.id(),
                                        party,
                                        share.stream().map(Origin.Stretch::name).collect(Collectors.joining(", ")),
                                        Claim.State.SENT.name(),
                                        due.toEpochDay(),
                                        unitOfWork.user().accountId(),
                                        clock.millis(),
                                        clock.millis()))
                        .execute(session);
                events.publish(session, new ClaimSent(id, notice.id(), party, due.toString()));
                claims.put(party, id);
            }
        }
        return claims;
    }

    /** Where a notice stands with each supplier. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<Claim> of(String notice) {
        return unitOfWork.inOwnDatabase(
                session -> Claim.list(session, Sql.of("s.name"), Sql.of("c.notice_id = ?", Sql.ascii(notice))));
    }

    /** What each supplier did last, by the ids of the notices that were sent. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Map<String, List<Standing>> standings() {
        return unitOfWork
                .inOwnDatabase(session -> Sql.of(
                                "SELECT c.notice_id, s.name, c.state FROM quality_claim c JOIN partner s ON s.party_id = c.party_id ORDER BY s.name")
                        .list(
                                session,
                                row -> Map.entry(
                                        row.getString(1),
                                        new Standing(row.getString(2), Claim.State.valueOf(row.getString(3))))))
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
