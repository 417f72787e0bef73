package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.hold.PartHoldChangedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Takes the mark "held" from a notice whose holds are all lifted, so that its goods can be held again. */
@ApplicationScoped
class NoticeHoldLiftedListener implements DomainEventListener {

    private final Databases databases;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    NoticeHoldLiftedListener(Databases databases, QualityNoticeRepository qualityNoticeRepository) {
        this.databases = databases;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    @Override
    public String name() {
        return "quality-notice-lifts";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartHoldChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartHoldChangedEvent change = event.as(PartHoldChangedEvent.class);
        if (change.lifted()) {
            databases.inTransaction(brand, () -> {
                qualityNoticeRepository.holding(change.hold()).forEach(this::releaseUnlessHeld);
                return true;
            });
        }
        return Result.DONE;
    }

    private void releaseUnlessHeld(QualityNotice notice) {
        List<PartHold> holds = qualityNoticeRepository.holds(notice);
        if (holds.stream().noneMatch(PartHold::isInForce)) {
            notice.holdLifted();
            qualityNoticeRepository.stepOfLifting(
                    notice, Collections.max(holds, Comparator.comparingLong(PartHold::liftedAt)));
        }
    }
}
