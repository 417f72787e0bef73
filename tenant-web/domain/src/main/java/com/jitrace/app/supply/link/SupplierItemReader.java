package com.jitrace.app.supply.link;

import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.goods.supplied.StandInItemMapping;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.hold.ItemsWithBlockedPartsFinder;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.registration.SuppliedItemStandInRegistrar.MakersData;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Reads what a customer learns of supplied items from their brand's database: labels, lots and open values. Call it outside transactions. */
@ApplicationScoped
class SupplierItemReader {
    private static final int ITEMS_PER_QUERY_MAX = 500;

    private final Databases databases;
    private final ItemCodeAccessService itemCodeAccessService;
    private final SerialIndex serials;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final StandInOriginService standInOriginService;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;
    private final PartRepository partRepository;

    @Inject
    SupplierItemReader(
            Databases databases,
            ItemCodeAccessService itemCodeAccessService,
            SerialIndex serials,
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            StandInOriginService standInOriginService,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory,
            PartRepository partRepository) {
        this.standInOriginService = standInOriginService;
        this.databases = databases;
        this.itemCodeAccessService = itemCodeAccessService;
        this.serials = serials;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.blockedContentsFactory = blockedContentsFactory;
        this.partRepository = partRepository;
    }

    IssuedBatch batch(BatchRef ref) {
        return itemCodeAccessService.findBatch(ref).orElseThrow();
    }

    /** Bought goods that are sold on keep their maker's. */
    String printedGtin(BatchRef ref) {
        return databases
                .readOnly(batch(ref).brand(), () -> serials.adoption(ref))
                .map(SerialAdoption::gtin)
                .orElse(batch(ref).gtin().value());
    }

    ItemSet held(BatchItems items) {
        return ItemSet.of(
                        new BatchRef(items.batch()),
                        databases.readOnly(
                                batch(new BatchRef(items.batch())).brand(),
                                () -> blockedContentsFactory
                                        .create(readModelQueries)
                                        .own(
                                                new BatchRef(items.batch()),
                                                new IndexSpan(
                                                        items.ranges()
                                                                .ranges()
                                                                .getFirst()
                                                                .first(),
                                                        items.ranges().last()))
                                        .held()))
                .and(ItemSet.ofItems(List.of(items)));
    }

    /** Only with their makers' consent, and once their sale is final, which proves that the sender had them. */
    SupplierLabelAdopter.ForeignLabels labels(OrganisationId customer, StandInItemMapping pairs) {
        // the labels of bought goods are their first maker's, so each brand that had them logs the read
        ItemCodeAccessService.RevealedCodes codes = standInOriginService.withOriginals(pairs.ref()).stream()
                .map(batch -> itemCodeAccessService.openForCustomer(
                        customer, batch.ref(), pairs.items().count()))
                .toList()
                .getFirst();
        OrganisationId maker = batch(pairs.ref()).brand();
        String gtin = printedGtin(pairs.ref());
        return databases.inTransaction(maker, () -> {

            // a random serial without a GTIN would open the stand-in's page on the customer's own domain
            SerialListOptions form = serials.adoption(pairs.ref())
                    .map(list -> new SerialListOptions(list.withGtin(), list.withGtin() && !list.guessable()))
                    .orElse(new SerialListOptions(true, true));
            return new SupplierLabelAdopter.ForeignLabels(
                    pairs.standInRef(),
                    gtin,
                    form,
                    IntStream.of(pairs.originals())
                            .mapToObj(index -> codes.serial(index)
                                    .map(PrintedSerial::text)
                                    .orElseGet(() -> codes.code(index).value()))
                            .toList());
        });
    }

    /** In the order of the stand-ins. */
    List<MakersData> data(StandInItemMapping pairs) {
        return databases.inTransaction(batch(pairs.ref()).brand(), () -> {
            List<MakersData> all = new ArrayList<>();
            for (IndexRanges.Range range : pairs.items().ranges()) {
                for (int first = range.first(); first <= range.last(); first += ITEMS_PER_QUERY_MAX) {
                    all.addAll(data(pairs.ref(), first, Math.min(range.last(), first + ITEMS_PER_QUERY_MAX - 1)));
                    partRepository.detachAll();
                }
            }
            return all;
        });
    }

    private List<MakersData> data(BatchRef ref, int first, int last) {
        List<MakersData> all = new ArrayList<>();
        for (ItemStateRun run : ItemStateRun.within(readModelQueries.runs(ref, first, last), first, last)) {
            all.addAll(Collections.nCopies(
                    run.count(),
                    new MakersData(
                            "", lotRepository.label(run.state().lot()).orElse(""), "", new MeasuredValues(Map.of()))));
        }
        for (StoredPartRecord stored : partRepository.records(ref, first, last)) {
            if (!partRepository.isRefused(stored)) {
                PartMeasurementRecord open =
                        PartMeasurementRecord.read(stored.content(), Map.of()).record();
                all.subList(Math.max(first, stored.first()) - first, Math.min(last, stored.last()) - first + 1)
                        .replaceAll(plain -> new MakersData(
                                open.serial(),
                                open.lot().isEmpty() ? plain.lot() : open.lot(),
                                open.certificate(),
                                open.measured()));
            }
        }
        return all;
    }
}
