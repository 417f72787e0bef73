package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.custody.UnheldGoodsAttemptEvent;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a brand that a partner has tried to receive or sell goods which the brand's record has with someone else. */
@ApplicationScoped
class UnheldGoodsAttemptAlertListener implements DomainEventListener {
    private static final int STRONG_FROM_ITEMS = 20;
    private static final int NAMED_HOLDERS_MAX = 3;

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final UnitLabelRepository unitLabelRepository;
    private final AlertRecorder alertRecorder;
    private final AlertNameQueries alertNameQueries;
    private final UnheldGoodsAttemptRepository unheldGoodsAttemptRepository;
    private final UnitRepository unitRepository;

    @Inject
    UnheldGoodsAttemptAlertListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            AlertRecorder alertRecorder,
            AlertNameQueries alertNameQueries,
            UnheldGoodsAttemptRepository unheldGoodsAttemptRepository,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.unitLabelRepository = unitLabelRepository;
        this.alertRecorder = alertRecorder;
        this.alertNameQueries = alertNameQueries;
        this.unheldGoodsAttemptRepository = unheldGoodsAttemptRepository;
        this.unitRepository = unitRepository;
    }

    @Override
    public String name() {
        return "refused-attempts";
    }

    @Override
    public Set<String> types() {
        return Set.of(UnheldGoodsAttemptEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        UnheldGoodsAttemptEvent attempt = event.as(UnheldGoodsAttemptEvent.class);
        for (Party party : organisationDirectory.parties(organisation, PartyScope.ACTIVE_OR_FORMER)) {
            if (!party.tenant().equals(organisation)) {
                databases.inTransaction(party.tenant(), () -> {
                    ItemSet goods = ownGoods(attempt);
                    goods.stretches().forEach(some -> store(party.id(), attempt, some, event.happenedAt()));
                    goods.refs()
                            .forEach(
                                    ref -> finding(party.id(), ref).ifPresent(finding -> alertRecorder.raise(finding)));
                    return true;
                });
            }
        }
        return Result.DONE;
    }

    /** A brand learns only of its own goods, also when the partner works for several. */
    private ItemSet ownGoods(UnheldGoodsAttemptEvent attempt) {
        Stream<ItemNumberRange> loose = attempt.items().stream()
                .map(some -> new ItemNumberRange(new BatchRef(some.batch()), some.first(), some.last()));
        Stream<ItemNumberRange> packed = attempt.units().stream()
                .flatMap(label -> unitLabelRepository.unit(label).stream())
                .flatMap(unit -> unitRepository.contents(unit).stream())
                .map(row -> ItemNumberRange.of(row.ref(), row.run().span()));
        return ItemSet.of(Stream.concat(loose, packed)
                .filter(some -> readModelQueries.batch(some.ref()).isPresent())
                .toList());
    }

    private void store(PartyId party, UnheldGoodsAttemptEvent attempt, ItemNumberRange some, long at) {
        int first = some.first();
        int last = some.last();
        for (ItemStateRun run : ItemStateRun.within(readModelQueries.runs(some.ref(), first, last), first, last)) {
            ItemState state = run.state();
            if (!state.custodian().equals(party) && !state.addressee().equals(party)) {
                PartyId holder = state.addressee().isEmpty() ? state.custodian() : state.addressee();
                String place = AreaHierarchy.known(attempt.place()) ? attempt.place() : "";
                unheldGoodsAttemptRepository.store(
                        party, some.ref(), run.first(), run.last(), attempt.act(), place, holder, at);
            }
        }
    }

    /** Goods that the record still has at the brand are a weak sign: mostly their shipment was recorded too late. */
    private Optional<AlertFinding> finding(PartyId party, BatchRef ref) {
        List<UnheldGoodsAttemptRepository.Attempt> all = unheldGoodsAttemptRepository.attemptsOf(party, ref);
        if (all.isEmpty()) {
            return Optional.empty();
        }

        List<AlertFinding.Reason> holders = all.stream()
                .map(UnheldGoodsAttemptRepository.Attempt::holder)
                .distinct()
                .flatMap(holder -> alertNameQueries.partnerName(holder).stream())
                .limit(NAMED_HOLDERS_MAX)
                .map(name -> new AlertFinding.Reason("held-by", name))
                .toList();
        int items = ItemSet.of(all.stream()
                        .map(UnheldGoodsAttemptRepository.Attempt::items)
                        .toList())
                .count();
        return Optional.of(new AlertFinding(
                AlertKind.REFUSED_ATTEMPT,
                party + " " + ref,
                holders.isEmpty()
                        ? AlertStrength.WEAK
                        : items >= STRONG_FROM_ITEMS ? AlertStrength.STRONG : AlertStrength.MEDIUM,
                party,
                new AlertFinding.Goods(alertNameQueries.product(ref).orElse(ProductId.NONE), "", ref, -1),
                new AlertFinding.Extent(
                        items,
                        all.size(),
                        all.stream()
                                .map(UnheldGoodsAttemptRepository.Attempt::place)
                                .filter(place -> !place.isEmpty())
                                .distinct()
                                .toList()),
                holders.isEmpty() ? List.of(new AlertFinding.Reason("held-by-brand", "")) : holders));
    }
}
