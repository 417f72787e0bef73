package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the start of a trace from a user's text. Goods that the organisation may not see give the same empty answer as goods that do not exist. */
@ApplicationScoped
class TraceStartResolver {

    private static final Pattern NAME = Pattern.compile("([0-9A-Z]{5})/([0-9]{1,8})");
    private static final Pattern BATCH = Pattern.compile("[0-9A-Z]{5}");
    private static final Pattern LOT = Pattern.compile("[0-9a-f]{32}");

    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final PartRepository partRepository;
    private final PartQueries partQueries;

    @Inject
    TraceStartResolver(
            Databases databases,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            SupplyShipmentRepository supplyShipmentRepository,
            PartRepository partRepository,
            PartQueries partQueries) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.partRepository = partRepository;
        this.partQueries = partQueries;
    }

    /**
     * An item by its code, link or name (7F3KQ/11, 7F3KQ no. 12), items by their range,
     * a batch by its reference, a lot by its label or id, or goods by the serial or lot number in
     * their maker's records. A label names the lots of all products that have it; empty when one of several is of counted pieces, or when
     * several makers or part numbers have the number in their records.
     */
    Optional<TraceOrigin> find(OrganisationId self, String typed) {
        String text = typed.trim();

        Optional<IssuedItem> located = codeLookup.read(self, text).flatMap(codeLookup::locate);
        // a short serial can equal the label of a lot, which must not be hidden from a trace
        boolean mayBeLot = ScannedLabelText.code(text).isEmpty();
        return databases.inTransaction(
                self,
                () -> located.flatMap(item -> (mayBeLot ? lot(text) : Optional.<TraceOrigin>empty())
                                .or(() -> item(item.ref(), item.index())))
                        .or(() -> named(text))
                        .or(() -> batch(text))
                        .or(() -> lot(text))
                        .or(() -> recorded(text))
                        .or(() -> numbered(text)));
    }

    private Optional<TraceOrigin> named(String text) {
        Matcher name = NAME.matcher(text);
        return name.matches() ? item(name.group(1), Integer.parseInt(name.group(2))) : Optional.empty();
    }

    /** Tried last, because a lot can be called "SEALS 7". */
    private Optional<TraceOrigin> numbered(String text) {
        return ItemNumberRange.read(text).flatMap(some -> ofNumbers(text, some));
    }

    private Optional<TraceOrigin> ofNumbers(String title, ItemNumberRange some) {
        return some.isOne()
                ? item(some.ref(), some.first())
                : visible(
                        title,
                        List.of(new TraceOrigin.Stretch(some.ref(), new ItemStateRun.Span(some.first(), some.last()))));
    }

    private Optional<TraceOrigin> item(String ref, int index) {
        ItemState state = readModelQueries.state(ref, index);
        return state.status().isEmpty()
                ? Optional.empty()
                : Optional.of(new TraceOrigin(
                        ref + "/" + index,
                        "",
                        List.of(new TraceOrigin.Stretch(ref, new ItemStateRun.Span(index, index)))));
    }

    private Optional<TraceOrigin> batch(String text) {
        if (!BATCH.matcher(text).matches()) {
            return Optional.empty();
        }
        return readModelQueries.batch(text).map(batch -> new TraceOrigin(text, "", List.of(whole(batch))));
    }

    private static TraceOrigin.Stretch whole(CertifiedBatch batch) {
        return new TraceOrigin.Stretch(batch.ref(), new ItemStateRun.Span(0, batch.count() - 1));
    }

    private Optional<TraceOrigin> lot(String text) {
        List<String> ids = LOT.matcher(text).matches()
                ? List.of(text)
                : lotRepository.labelled(text).stream().map(ProductionLot::id).toList();

        List<TraceOrigin.Stretch> items = new ArrayList<>();
        List<String> used = new ArrayList<>();
        boolean counted = false;
        for (String id : ids) {
            List<ItemRun> rows = partQueries.itemsOf(id);
            rows.forEach(row ->
                    join(items, new TraceOrigin.Stretch(row.ref(), row.run().span())));
            boolean flows = !partQueries.flowsOf(id, 1).isEmpty();
            counted |= flows;
            if (flows || !rows.isEmpty()) {
                used.add(id);
            }
        }
        if (used.size() == 1) {
            return Optional.of(new TraceOrigin(text, used.getFirst(), items));
        }
        // counted pieces have no names, so a trace can follow only one lot of them
        items.sort(Comparator.comparing(TraceOrigin.Stretch::ref)
                .thenComparingInt(some -> some.span().first()));
        return used.isEmpty() || counted ? Optional.empty() : Optional.of(new TraceOrigin(text, "", items));
    }

    private Optional<TraceOrigin> recorded(String text) {
        List<StoredPartRecord> all = partRepository.numbered(text);
        // a distributor knows the maker's lot only from the records of stand-ins
        List<StoredPartRecord> records = Optional.of(supplyShipmentRepository.withoutStandIns(all))
                .filter(own -> !own.isEmpty())
                .orElse(all);
        long lots = records.stream()
                .map(record -> record.authorParty() + " " + record.productId())
                .distinct()
                .count();
        List<TraceOrigin.Stretch> numbered = new ArrayList<>();
        records.forEach(record -> join(
                numbered, new TraceOrigin.Stretch(record.ref(), new ItemStateRun.Span(record.first(), record.last()))));
        // each query would look through the thousands of records of a lot for changes
        partRepository.detach(records);
        return lots == 1 ? visible(text, numbered) : Optional.empty();
    }

    private Optional<TraceOrigin> visible(String title, List<TraceOrigin.Stretch> named) {
        List<TraceOrigin.Stretch> items = new ArrayList<>();
        for (TraceOrigin.Stretch some : named) {
            ItemStateRun.Span span = some.span();
            ItemStateRun.within(readModelQueries.runs(some.ref(), span.first(), span.last()), span.first(), span.last())
                    .stream()
                    .filter(run -> !run.state().status().isEmpty())
                    .forEach(run -> join(items, new TraceOrigin.Stretch(some.ref(), run.span())));
        }
        return items.isEmpty() ? Optional.empty() : Optional.of(new TraceOrigin(title, "", items));
    }

    /** Joins neighbouring runs to one range, whatever their states. */
    private static void join(List<TraceOrigin.Stretch> items, TraceOrigin.Stretch next) {
        TraceOrigin.Stretch last = items.isEmpty() ? null : items.get(items.size() - 1);
        if (last != null
                && last.ref().equals(next.ref())
                && last.span().last() + 1 == next.span().first()) {
            items.set(
                    items.size() - 1,
                    new TraceOrigin.Stretch(
                            last.ref(),
                            new ItemStateRun.Span(
                                    last.span().first(), next.span().last())));
        } else {
            items.add(next);
        }
    }
}
