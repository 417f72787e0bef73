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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads what is stored of the parts in a sheet, in the manufacturer's open database. */
@Dependent
class SupplierSheetRecordReader {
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

    Map<SupplierSheetRow.Key, StoredPartRecord> known(SupplierSheetTarget target, List<SupplierSheetRow> rows) {
        Map<Boolean, List<SupplierSheetRow.Key>> keys = rows.stream()
                .map(SupplierSheetRow::key)
                .collect(Collectors.partitioningBy(key -> key.serial().isEmpty()));
        return partMakerQueries
                .records(
                        target.supplier(),
                        target.part().id(),
                        keys.getOrDefault(false, List.of()).stream()
                                .map(SupplierSheetRow.Key::serial)
                                .toList(),
                        keys.getOrDefault(true, List.of()).stream()
                                .map(SupplierSheetRow.Key::lot)
                                .toList())
                .stream()
                .collect(Collectors.toMap(SupplierSheetRow.Key::of, stored -> stored, (first, other) -> first));
    }

    /** Those marks of the rows that name an item already. */
    Set<PrintedSerial> takenMarks(OrganisationId brand, List<SupplierSheetRow> rows) {
        return supplierLabelAdopter.taken(
                brand, rows.stream().flatMap(row -> row.mark().stream()).collect(Collectors.toSet()));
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
                .map(run -> new BatchItems(stored.ref(), IndexRanges.of(run.first(), run.last())))
                .toList();
    }
}
