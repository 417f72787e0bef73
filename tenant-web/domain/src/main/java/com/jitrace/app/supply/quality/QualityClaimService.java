package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.trace.TraceOrigin;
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

/** Sends a manufacturer's quality notice to the suppliers that made the goods. Both sides read the same row, so they see the same state. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityClaimService {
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
    public record Standing(String supplier, QualityClaimView.State state) {}

    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final QualityClaimRepository qualityClaimRepository;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    QualityClaimService(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            EventPublisher eventPublisher,
            Clock clock,
            QualityClaimRepository qualityClaimRepository,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.qualityClaimRepository = qualityClaimRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Sends an own, open notice to each supplier that does not have it yet. */
    public Outcome send(String notice, int answerDays) {
        if (answerDays < 1 || answerDays > ANSWER_DAYS_MAX) {
            return Outcome.DAYS;
        }
        LocalDate due = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).plusDays(answerDays);
        Optional<Map<String, String>> sent = unitOfWork.inTransaction(() -> qualityNoticeRepository
                .handled(notice)
                .filter(found -> found.isOpen() && found.fromParty().isEmpty())
                .map(found -> keep(found, due)));

        return sent.map(claims -> claims.isEmpty() ? Outcome.NO_SUPPLIER : Outcome.SENT)
                .orElse(Outcome.NOT_OPEN);
    }

    /** Returns the ids of the new claims by the supplier's party. */
    private Map<String, String> keep(QualityNotice notice, LocalDate due) {
        QualityNoticeGoods goods = qualityNoticeRepository.goods(notice);
        Map<String, String> claims = new TreeMap<>();
        List<String> makers = qualityClaimRepository.unclaimedMakers(goods.items(), notice.id());
        for (String party : makers) {
            List<TraceOrigin.Stretch> share = goods.within(goods.items().stream()
                            .flatMap(some -> readModelQueries.handled(some.ref(), some.span(), Set.of(party)).stream()
                                    .map(span -> new TraceOrigin.Stretch(some.ref(), span)))
                            .toList())
                    .items();
            if (!share.isEmpty()) {
                String id = unitOfWork.newId();
                qualityClaimRepository.add(new QualityClaim(
                        id, notice.id(), party, share, due, unitOfWork.user().accountId(), clock.instant()));
                eventPublisher.publish(new QualityClaimSentEvent(id, notice.id(), party, due.toString()));
                claims.put(party, id);
            }
        }
        return claims;
    }

    /** Where a notice stands with each supplier. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<QualityClaimView> of(String notice) {
        return unitOfWork.inTransaction(() -> qualityClaimRepository.ofNotice(notice));
    }

    /** What each supplier did last, by the ids of the notices that were sent. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Map<String, List<Standing>> standings() {
        return unitOfWork.inTransaction(qualityClaimRepository::standings).stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }
}
