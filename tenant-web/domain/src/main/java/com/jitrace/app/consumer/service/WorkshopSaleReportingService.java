package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.movement.PartnerReportedSaleService;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.Optional;

/** Lets a workshop report the sale of an item whose dealer has recorded nothing, so that its warranty begins and its service book opens. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class WorkshopSaleReportingService {
    private final ServiceBookService serviceBookService;
    private final PartnerReportedSaleService partnerReportedSaleService;
    private final EventPublisher eventPublisher;

    @Inject
    WorkshopSaleReportingService(
            ServiceBookService serviceBookService,
            PartnerReportedSaleService partnerReportedSaleService,
            EventPublisher eventPublisher) {
        this.serviceBookService = serviceBookService;
        this.partnerReportedSaleService = partnerReportedSaleService;
        this.eventPublisher = eventPublisher;
    }

    /** Takes the place and the day from the customer. A workshop is not told who has the item according to the record. */
    public Optional<AfterSalesRefusal> report(String scanned, PlaceInput where, LocalDate day) {
        Optional<ServiceBookService.OpenBook> found = serviceBookService.open(scanned);
        if (found.isEmpty()) {
            return Optional.of(AfterSalesRefusal.NOT_A_WORKSHOP);
        }
        OwnableItem item = found.get().item();
        if (item.verdict().sale().isPresent()) {
            return Optional.of(AfterSalesRefusal.SOLD_ALREADY);
        } else if (item.checked().way().mark().stopsGoods()) {
            return Optional.of(AfterSalesRefusal.STOLEN);
        } else if (!isPossible(day, item, where)) {
            return Optional.of(AfterSalesRefusal.SALE_DAY);
        }
        String number = item.issued().ref() + " #" + (item.issued().index() + 1);
        String workshop = serviceBookService.workshopName(
                item.issued().brand(), found.get().party());
        RecordingResult recorded = partnerReportedSaleService.record(
                item.issued(),
                where,
                day,
                // the sale of a recalled item has no submission, and its brand gets an alert instead
                sent -> sent.outboxIds().stream()
                        .limit(1)
                        .forEach(submission ->
                                eventPublisher.publish(new WorkshopSaleReportedEvent(submission, number, workshop))));
        return recorded instanceof RecordingResult.NotRecorded not ? Optional.of(refusal(not)) : Optional.empty();
    }

    private static boolean isPossible(LocalDate day, OwnableItem item, PlaceInput where) {
        return !day.isAfter(TimeZones.day(item.now(), where.region()))
                && item.verdict().journey().stream()
                        .findFirst()
                        .filter(first -> day.isBefore(first.day().minusDays(1)))
                        .isEmpty();
    }

    private static AfterSalesRefusal refusal(RecordingResult.NotRecorded not) {
        String code = not.refusals().getFirst().code();
        if (code.equals(MovementRefusalReason.NOT_MADE_YET.code())) {
            return AfterSalesRefusal.SALE_DAY;
        }
        return code.equals(MovementRefusalReason.SOLD.code())
                ? AfterSalesRefusal.SOLD_ALREADY
                : AfterSalesRefusal.SALE_NOT_REPORTABLE;
    }
}
