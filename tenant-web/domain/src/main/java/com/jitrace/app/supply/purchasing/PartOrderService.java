package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.supply.part.PartAllotmentRepository;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Lets a manufacturer order parts with a due day, and the supplier answer with the day that it can keep. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartOrderService {
    public static final int NUMBER_CHARACTERS_MAX = 40;
    private static final int AHEAD_YEARS_MAX = 10;

    /** The result of a change. */
    public enum Outcome {
        DONE,
        NOT_GRANTED,
        NUMBER,
        NUMBER_TAKEN,
        PIECES,
        DAY,
        NOT_OPEN
    }

    private final UnitOfWork work;
    private final SupplierManufacturerAccessService supplierManufacturerAccessService;
    private final EventPublisher eventPublisher;
    private final PartAllotmentRepository partAllotmentRepository;
    private final PartOrderRepository partOrderRepository;
    private final PartOrderQueries partOrderQueries;

    @Inject
    PartOrderService(
            UnitOfWork work,
            SupplierManufacturerAccessService supplierManufacturerAccessService,
            EventPublisher eventPublisher,
            PartAllotmentRepository partAllotmentRepository,
            PartOrderRepository partOrderRepository,
            PartOrderQueries partOrderQueries) {
        this.work = work;
        this.supplierManufacturerAccessService = supplierManufacturerAccessService;
        this.eventPublisher = eventPublisher;
        this.partAllotmentRepository = partAllotmentRepository;
        this.partOrderRepository = partOrderRepository;
        this.partOrderQueries = partOrderQueries;
    }

    /** Orders from a supplier to which codes of the part number are granted, and tells it. */
    public Outcome order(PartOrder.Key key, int pieces, LocalDate due) {
        if (key.number().isBlank() || key.number().length() > NUMBER_CHARACTERS_MAX) {
            return Outcome.NUMBER;
        } else if (pieces < 1 || pieces > CodeAllotmentService.CODES_MAX) {
            return Outcome.PIECES;
        } else if (!isAhead(due)) {
            return Outcome.DAY;
        }
        SignedInUser who = work.user();
        return work.inTransaction(() -> {
            if (!partAllotmentRepository.lock(key.party(), key.product())) {
                return Outcome.NOT_GRANTED;
            }
            if (find(key).isPresent()) {
                return Outcome.NUMBER_TAKEN;
            }
            partOrderRepository.add(new PartOrderEntity(key, pieces, due, who.accountId(), now()));
            eventPublisher.publish(new PartOrderPlacedEvent(
                    work.newId(), key.party().value(), key.product().value(), key.number(), pieces, due.toString()));
            return Outcome.DONE;
        });
    }

    /** Cancels what is not delivered yet. */
    public Outcome cancel(PartOrder.Key key) {
        return work.inTransaction(() -> {
            if (!isOpen(key)) {
                return Outcome.NOT_OPEN;
            }
            partOrderRepository.lock(key).cancel(now());
            eventPublisher.publish(new PartOrderCancelledEvent(
                    work.newId(), key.party().value(), key.product().value(), key.number()));
            return Outcome.DONE;
        });
    }

    /** The supplier's answer. The due day stays as it was ordered. */
    @Allowed(Role.SUPPLIER)
    public Outcome promise(PartOrder.Key key, LocalDate day) {
        if (!isAhead(day)) {
            return Outcome.DAY;
        }
        String supplierName = work.user().organisationName();
        return supplierManufacturerAccessService
                .<Outcome>each(customer -> {
                    if (!customer.party().equals(key.party()) || !isOpen(key)) {
                        return List.of();
                    }
                    PartOrderEntity order = partOrderRepository.lock(key);
                    order.promise(day);
                    eventPublisher.publish(new PartOrderPromisedEvent(
                            work.newId(),
                            supplierName,
                            key.number(),
                            day.toString(),
                            order.isPromisedLate(),
                            order.getOrderedBy()));
                    return List.of(Outcome.DONE);
                })
                .stream()
                .findFirst()
                .orElse(Outcome.NOT_OPEN);
    }

    /** The manufacturer's orders, late ones first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<PartOrder> placed() {
        return list(0);
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<PartOrder> list(int offset) {
        return work.inTransaction(() -> partOrderQueries.placed(today(), offset));
    }

    Optional<PartOrder> findOpen(PartOrder.Key key) {
        return work.inTransaction(() -> find(key)).filter(PartOrder::isOpen);
    }

    /** The number of orders that are late. */
    public long late() {
        return work.inTransaction(() -> partOrderQueries.late(today())).stream()
                .filter(PartOrder::isOpen)
                .count();
    }

    /** The orders that the signed-in supplier got. */
    @Allowed(Role.SUPPLIER)
    public List<PartOrder> received() {
        return supplierManufacturerAccessService.each(
                customer -> partOrderQueries.received(customer.name(), customer.party(), today(), PartOrder.ROWS_MAX));
    }

    /** One page of the orders of all manufacturers. */
    @Allowed(Role.SUPPLIER)
    public List<PartOrder> listReceived(int offset) {
        return supplierManufacturerAccessService
                .each(customer -> partOrderQueries.received(
                        customer.name(), customer.party(), today(), offset + PartOrder.ROWS_MAX))
                .stream()
                .skip(offset)
                .limit(PartOrder.ROWS_MAX)
                .toList();
    }

    private boolean isOpen(PartOrder.Key key) {
        return find(key).filter(PartOrder::isOpen).isPresent();
    }

    private Optional<PartOrder> find(PartOrder.Key key) {
        return partOrderQueries.find(key, today());
    }

    /** Yesterday counts too, because it is still today west of Greenwich. */
    private boolean isAhead(LocalDate day) {
        return !day.isBefore(today().minusDays(1)) && day.isBefore(today().plusYears(AHEAD_YEARS_MAX));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    private Instant now() {
        return Instant.ofEpochMilli(work.now());
    }
}
