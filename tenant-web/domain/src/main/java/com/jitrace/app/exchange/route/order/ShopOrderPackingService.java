package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.DueRouteTask;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.goods.GoodsByCodeLookup;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The packing list: the packer scans the items of an order, and they are sold in the packer's name, once. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ShopOrderPackingService {

    public sealed interface Outcome {}

    public record Packed(RecordingResult.Waiting sale) implements Outcome {}

    public record NotPacked(List<IntegrationRouteFault> faults) implements Outcome {
        static NotPacked because(String key, Object... arguments) {
            return new NotPacked(List.of(IntegrationRouteFault.of(key, arguments)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final GoodsByCodeLookup goodsByCodeLookup;
    private final MovementService movementService;
    private final BaseUrl site;
    private final DueRouteTask dueRouteTask;
    private final IntegrationRouteRepository integrationRouteRepository;
    private final ShopOrderRepository shopOrderRepository;

    @Inject
    ShopOrderPackingService(
            UnitOfWork unitOfWork,
            GoodsByCodeLookup goodsByCodeLookup,
            MovementService movementService,
            BaseUrl site,
            DueRouteTask dueRouteTask,
            IntegrationRouteRepository integrationRouteRepository,
            ShopOrderRepository shopOrderRepository) {
        this.unitOfWork = unitOfWork;
        this.goodsByCodeLookup = goodsByCodeLookup;
        this.movementService = movementService;
        this.site = site;
        this.dueRouteTask = dueRouteTask;
        this.integrationRouteRepository = integrationRouteRepository;
        this.shopOrderRepository = shopOrderRepository;
    }

    /** The open orders with the oldest first, or the others with the newest first. */
    public ListRows<ShopOrder> page(boolean open, ListQuery query) {

        return unitOfWork
                .inTransaction(() -> shopOrderRepository.pageIds(open, query))
                .load(ids -> unitOfWork.inTransaction(() -> shopOrderRepository.findInOrder(ids)));
    }

    public long countOpen() {
        return unitOfWork.inTransaction(shopOrderRepository::countOpen);
    }

    public Optional<ShopOrder> find(String id) {
        return unitOfWork.inTransaction(() -> shopOrderRepository.find(id).map(ShopOrderEntity::snapshot));
    }

    /** Takes an order off the list without a sale; false unless it is open. */
    public boolean dismiss(String id) {
        return find(id).map(order -> unitOfWork.inTransaction(() -> {
                    Optional<ShopOrderEntity> open = lockIfUnchanged(order);
                    open.ifPresent(ShopOrderEntity::dismiss);
                    return open.isPresent();
                }))
                .orElse(false);
    }

    /** @param region counts only for an order whose address did not tell it */
    public Outcome pack(String id, GoodsSelection.Codes scanned, String region) {
        Optional<ShopOrder> open = find(id).filter(order -> order.state() == ShopOrder.State.OPEN);
        if (open.isEmpty()) {
            return NotPacked.because("orders.not-open");
        }
        if (scanned.typed().size() > ShopOrder.ITEMS_MAX) {
            return NotPacked.because("routes.too-many-goods", ShopOrder.ITEMS_MAX);
        }
        ShopOrder order = open.get();
        Optional<String> where =
                order.region().isEmpty() ? AreaHierarchy.readForChain(region) : Optional.of(order.region());
        if (where.isEmpty()) {
            return NotPacked.because("routes.form.region");
        }
        GoodsByCodeLookup.FoundLabels goods = goodsByCodeLookup.find(scanned.typed());
        List<IntegrationRouteFault> faults =
                goods.faults().isEmpty() ? differences(order, goods.found()) : goods.faults();
        return faults.isEmpty() ? sell(order, goods, where.get()) : new NotPacked(faults);
    }

    private static List<IntegrationRouteFault> differences(
            ShopOrder order, List<GoodsByCodeLookup.FoundLabel> scanned) {
        List<IntegrationRouteFault> faults = new ArrayList<>();
        for (GoodsByCodeLookup.FoundLabel label : scanned) {
            if (order.products().stream().noneMatch(product -> isOf(label, product))) {
                faults.add(
                        IntegrationRouteFault.of(label.named().units().isEmpty() ? "orders.not-ordered" : "orders.unit")
                                .about(label.text()));
            }
        }
        for (ShopOrder.OrderedProduct product : order.products()) {
            long count = scanned.stream().filter(label -> isOf(label, product)).count();
            if (count != product.quantity()) {
                faults.add(IntegrationRouteFault.of("orders.count", product.name(), product.quantity(), count));
            }
        }
        return faults;
    }

    private static boolean isOf(GoodsByCodeLookup.FoundLabel label, ShopOrder.OrderedProduct product) {
        return label.named().items().stream()
                .anyMatch(item -> item.gtin().value().equals(product.gtin()));
    }

    private Outcome sell(ShopOrder order, GoodsByCodeLookup.FoundLabels goods, String region) {
        ValidatedSteps checked = movementService.check(goods.rows((row, label) ->
                new MovementStep(row, new MovementAction.Sell(), label.named(), PlaceInput.read(region, ""))));
        if (!checked.refusals().isEmpty()) {
            return new NotPacked(goodsByCodeLookup.faults(goods, checked));
        }
        List<String> links = goods.found().stream()
                .flatMap(label -> label.named().items().stream())
                .map(item -> site.digitalLink(item.gtin().value(), item.code().value()))
                .toList();
        return movementService.record(checked, write -> {
            Optional<ShopOrderEntity> open = lockIfUnchanged(order);
            if (open.isEmpty()) {
                return NotPacked.because("orders.not-open");
            }
            return switch (write.get()) {
                case RecordingResult.NotRecorded not -> new NotPacked(GoodsByCodeLookup.faults(not));
                case RecordingResult.Waiting sale -> {
                    open.get().pack(region, links, sale.outboxIds());
                    dueRouteTask.wake(order.routeId());
                    yield new Packed(sale);
                }
            };
        });
    }

    /** Empty unless it is open, and still as it was read. */
    private Optional<ShopOrderEntity> lockIfUnchanged(ShopOrder order) {
        integrationRouteRepository.lock(order.routeId());
        return order.state() == ShopOrder.State.OPEN
                ? shopOrderRepository
                        .lock(order.id())
                        .filter(stored -> stored.snapshot().equals(order))
                : Optional.empty();
    }
}
