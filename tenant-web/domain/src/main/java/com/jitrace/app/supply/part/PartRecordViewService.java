package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationComparison;
import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.chain.merkle.SaltedOpening;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Reads the records of parts that the signed-in organisation wrote or received with a shipment. Values that it cannot open are shown as sealed. */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
public class PartRecordViewService {
    /**
     * A record.
     *
     * @param opening to check the record against the chain
     * @param own whether this organisation wrote it
     * @param comparison with its specification; empty when the specification belongs to another organisation
     */
    public record Row(
            StoredPartRecord stored,
            PartMeasurementRecord.Read read,
            SaltedOpening opening,
            boolean own,
            Optional<SpecificationComparison> comparison,
            List<SpecificationDocument> drawings) {}

    private final Databases databases;
    private final CurrentUser user;
    private final PartRepository partRepository;

    @Inject
    PartRecordViewService(Databases databases, CurrentUser user, PartRepository partRepository) {
        this.databases = databases;
        this.user = user;
        this.partRepository = partRepository;
    }

    /** The records of an item, newest first, without those that the chain refused. */
    public List<Row> of(BatchRef ref, int index) {
        return databases.inTransaction(user.required().organisation(), () -> {
            return partRepository.records(ref, index).stream()
                    .filter(stored -> !partRepository.isRefused(stored))
                    .map(stored -> row(partRepository, stored))
                    .toList();
        });
    }

    /** The organisation's records, newest first. */
    public List<Row> newest(int rowsMax) {
        return databases.inTransaction(user.required().organisation(), () -> {
            return partRepository.newestRecords(rowsMax).stream()
                    .map(stored -> row(partRepository, stored))
                    .toList();
        });
    }

    private static Row row(PartRepository parts, StoredPartRecord stored) {
        PartMeasurementRecord.Read read = parts.read(stored);
        Optional<Specification> madeBy = parts.specification(
                        stored.productId(), read.record().specification())
                .map(SpecificationVersion::specification);
        return new Row(
                stored,
                read,
                stored.opening(),
                stored.outboxId() > 0,
                madeBy.map(wanted -> wanted.compare(read.record().measured())),
                madeBy.map(Specification::attachments).orElse(List.of()));
    }
}
