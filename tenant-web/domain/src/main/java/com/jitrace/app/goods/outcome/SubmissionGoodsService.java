package com.jitrace.app.goods.outcome;

import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which goods the organisation's records are about, so that a list can tell them apart. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SubmissionGoodsService {
    private static final int UNITS_NAMED_MAX = 2;

    /**
     * The goods of a record; all empty for one that moves or packs none.
     *
     * @param labels of the first outermost cases and pallets
     * @param units the number of outermost cases and pallets
     * @param batches of the items that it names
     */
    public record About(List<String> labels, int units, List<String> batches, int items) {}

    private final Databases databases;

    private final UnitLabelRepository unitLabelRepository;
    private final CurrentUser user;
    private final OutboxRepository outboxRepository;

    @Inject
    SubmissionGoodsService(
            Databases databases,
            UnitLabelRepository unitLabelRepository,
            CurrentUser user,
            OutboxRepository outboxRepository) {
        this.databases = databases;

        this.unitLabelRepository = unitLabelRepository;
        this.user = user;
        this.outboxRepository = outboxRepository;
    }

    /** By the id of the record. */
    public Map<Long, About> of(List<Long> records) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> outboxRepository.statements(records).entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, one -> about(one.getValue()))));
    }

    private About about(List<Statement> statements) {
        // the shipment of a case first takes it off its pallet, which stays
        boolean moves = statements.stream().anyMatch(MovementStatement.class::isInstance);
        Set<String> units = new LinkedHashSet<>();
        // goods that a gate sends back are received and shipped in one record
        Set<BatchItems> items = new LinkedHashSet<>();
        for (Statement statement : statements) {
            if (statement instanceof MovementStatement movement && movement.goods() instanceof EventGoods.Loose loose) {
                items.addAll(loose.items());
            } else if (statement instanceof MovementStatement movement
                    && movement.goods() instanceof EventGoods.OfUnit unit) {
                units.add(unit.unit());
            } else if (statement instanceof PackingStatement packing && !moves) {
                items.addAll(packing.contents().items());
                packing.contents().units().forEach(units::remove);
                units.add(packing.unit());
            }
        }
        return new About(
                units.stream()
                        .limit(UNITS_NAMED_MAX)
                        .map(unit -> unitLabelRepository.sscc(unit).orElse(unit))
                        .toList(),
                units.size(),
                items.stream().map(BatchItems::batch).distinct().toList(),
                items.stream().mapToInt(some -> some.ranges().count()).sum());
    }
}
