package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.adoption.SupplierLabelAdopter;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads what is stored of the parts in a sheet, in the manufacturer's open database. */
@Dependent
class SupplierSheetRecordReader {
    /** What tells a supplier's parts of one part number apart. */
    record Key(String serial, String lot, String heat) {
        static Key of(PartSheetRow row) {
            return new Key(
                    row.record().serial(), row.record().lot(), row.record().heat());
        }
    }

    private final ReadModelQueries readModelQueries;
    private final SupplierLabelAdopter supplierLabelAdopter;
    private final PartMakerQueries partMakerQueries;
    private final PartRepository partRepository;

    @Inject
    SupplierSheetRecordReader(
            ReadModelQueries readModelQueries,
            SupplierLabelAdopter supplierLabelAdopter,
            PartMakerQueries partMakerQueries,
            PartRepository partRepository) {
        this.readModelQueries = readModelQueries;
        this.supplierLabelAdopter = supplierLabelAdopter;
        this.partMakerQueries = partMakerQueries;
        this.partRepository = partRepository;
    }

    /** The records that these rows may repeat, oldest first. Only boxes without a number share a key. */
    Map<Key, List<StoredPartRecord>> known(SupplierSheetTarget target, List<PartSheetRow> rows) {
        List<Key> keys = rows.stream().map(Key::of).distinct().toList();
        return partMakerQueries
                .records(
                        target.supplier(),
                        target.part().id(),
                        keys.stream()
                                .map(Key::serial)
                                .filter(serial -> !serial.isEmpty())
                                .distinct()
                                .toList(),
                        keys.stream()
                                .filter(key -> key.serial().isEmpty())
                                .map(Key::lot)
                                .toList())
                .stream()
                .sorted(Comparator.comparingLong(StoredPartRecord::writtenAt).thenComparingInt(StoredPartRecord::first))
                .collect(Collectors.groupingBy(stored -> new Key(stored.serial(), stored.lot(), stored.heat())));
    }

    /** Of the rows without a serial, the lots that have records already. */
    Set<String> recordedLots(SupplierSheetTarget target, List<PartSheetRow> rows) {
        return partMakerQueries.recordedLots(
                target.supplier(),
                target.part().id(),
                rows.stream()
                        .filter(row -> !row.hasSerial())
                        .map(row -> row.record().lot())
                        .collect(Collectors.toSet()));
    }

    /** Those of these marks that name an item already. */
    Set<PrintedSerial> taken(OrganisationId brand, Collection<PrintedSerial> marks) {
        return supplierLabelAdopter.taken(brand, Set.copyOf(marks));
    }

    PartMeasurementRecord read(StoredPartRecord stored) {
        return partRepository.read(stored).record();
    }

    /** Those of a record's parts that are on their way back to their maker. */
    List<BatchItems> sentBack(StoredPartRecord stored) {
        return ItemStateRun.within(
                        readModelQueries.runs(stored.ref(), stored.first(), stored.last()),
                        stored.first(),
                        stored.last())
                .stream()
                .filter(run -> run.state().status().equals(ItemState.RELEASED)
                        && run.state().addressee().equals(stored.authorParty()))
                .map(run -> new BatchItems(stored.ref().value(), IndexRanges.of(run.first(), run.last())))
                .toList();
    }
}
