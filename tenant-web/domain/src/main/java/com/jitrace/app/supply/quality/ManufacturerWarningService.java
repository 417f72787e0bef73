package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Predicate;

/** Lets a brand warn, in its own words, the manufacturers that have the goods of a notice, or give them the all-clear. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class ManufacturerWarningService {
    private final UnitOfWork unitOfWork;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final SupplyLinkRepository supplyLinkRepository;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    ManufacturerWarningService(
            UnitOfWork unitOfWork,
            EventPublisher eventPublisher,
            SecurityLog log,
            SupplyLinkRepository supplyLinkRepository,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.supplyLinkRepository = supplyLinkRepository;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Whether any goods of the signed-in brand went to a manufacturer under their own codes. */
    public boolean hasCustomers() {
        return !unitOfWork.inTransaction(supplyLinkRepository::parties).isEmpty();
    }

    public QualityNoticeHandlingService.Outcome warn(String id, String words) {
        return words.isBlank() || words.length() > DefectAndRemedyText.WORDS_CHARACTERS_MAX
                ? new QualityNoticeHandlingService.NotDone("quality.customer-words")
                : tell(id, words.strip(), notice -> notice.endedAt() == 0, "quality.ended");
    }

    public QualityNoticeHandlingService.Outcome clear(String id) {
        return tell(id, "", QualityNotice::canBeCleared, "quality.not-clearable");
    }

    private QualityNoticeHandlingService.Outcome tell(
            String id, String words, Predicate<QualityNotice> allowed, String otherwise) {
        QualityNoticeHandlingService.Outcome outcome = unitOfWork.inTransaction(() -> qualityNoticeRepository
                .handled(id)
                .<QualityNoticeHandlingService.Outcome>map(notice -> {
                    if (!allowed.test(notice)) {
                        return new QualityNoticeHandlingService.NotDone(otherwise);
                    }
                    notice.tellCustomers(words);
                    eventPublisher.publish(new QualityNoticeChangedEvent(
                            unitOfWork.newId(), id, notice.about(), QualityNoticeChangedEvent.Change.CUSTOMERS_TOLD));
                    return new QualityNoticeHandlingService.Done(notice.state(), List.of());
                })
                .orElseGet(QualityNoticeHandlingService.Unknown::new));
        if (outcome instanceof QualityNoticeHandlingService.Done && words.isEmpty()) {
            log.record(unitOfWork.user(), SecurityEvent.Kind.WARNING_CLEARED, id);
        }
        return outcome;
    }
}
