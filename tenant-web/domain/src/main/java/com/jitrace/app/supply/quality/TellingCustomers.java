package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.supplied.SupplyLinkQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Predicate;

/** Lets a brand warn, in its own words, the manufacturers that have the goods of a notice, or give them the all-clear. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class TellingCustomers {
    private final UnitOfWork unitOfWork;
    private final Events events;
    private final SecurityLog log;
    private final SupplyLinkQueries supplyLinkQueries;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    TellingCustomers(
            UnitOfWork unitOfWork,
            Events events,
            SecurityLog log,
            SupplyLinkQueries supplyLinkQueries,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.events = events;
        this.log = log;
        this.supplyLinkQueries = supplyLinkQueries;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Whether any goods of the signed-in brand went to a manufacturer under their own codes. */
    public boolean hasCustomers() {
        return !unitOfWork.inTransaction(() -> supplyLinkQueries.parties()).isEmpty();
    }

    public HandlingNotices.Outcome warn(String id, String words) {
        return words.isBlank() || words.length() > FaultDescription.WORDS_CHARACTERS_MAX
                ? new HandlingNotices.NotDone("quality.customer-words")
                : tell(id, words.strip(), notice -> notice.endedAt() == 0, "quality.ended");
    }

    public HandlingNotices.Outcome clear(String id) {
        return tell(id, "", QualityNotice::canBeCleared, "quality.not-clearable");
    }

    private HandlingNotices.Outcome tell(String id, String words, Predicate<QualityNotice> allowed, String otherwise) {
        HandlingNotices.Outcome outcome = unitOfWork.inTransaction(() -> qualityNoticeRepository
                .handled(id)
                .<HandlingNotices.Outcome>map(notice -> {
                    if (!allowed.test(notice)) {
                        return new HandlingNotices.NotDone(otherwise);
                    }
                    notice.tellCustomers(words);
                    events.publish(new NoticeChanged(
                            unitOfWork.newId(), id, notice.about(), NoticeChanged.Change.CUSTOMERS_TOLD));
                    return new HandlingNotices.Done(notice.state(), List.of());
                })
                .orElseGet(HandlingNotices.Unknown::new));
        if (outcome instanceof HandlingNotices.Done && words.isEmpty()) {
            log.record(unitOfWork.user(), SecurityEvent.Kind.WARNING_CLEARED, id);
        }
        return outcome;
    }
}
