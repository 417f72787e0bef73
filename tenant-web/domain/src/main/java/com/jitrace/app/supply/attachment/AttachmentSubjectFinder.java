package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds what the requests of one list name, in the brand's open database. A partner reaches only what it has made. */
final class AttachmentSubjectFinder {
    /** The request names nothing that its sender may attach a file to. */
    static final class NotFound extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient FieldFault fault;

        NotFound(String field, String key, Object... arguments) {
            this(FieldFault.of(field, key, arguments));
        }

        NotFound(FieldFault fault) {
            super(fault.code(), null, false, false);
            this.fault = fault;
        }

        FieldFault fault() {
            return fault;
        }
    }

    private final AttachmentTargetBrand scope;
    private final Map<String, IssuedItem> items;
    private final AttachmentSubjectReader attachmentSubjectReader;
    private final Map<BatchRef, BitSet> madeByPartner = new HashMap<>();
    private final Map<String, List<ProductionLot>> lotsByLabel = new HashMap<>();
    private final List<CertifiedAuthorisation> authorisations;
    private @Nullable Map<PartyId, String> makers;

    /** @param items by the texts of their codes */
    AttachmentSubjectFinder(
            AttachmentTargetBrand scope,
            Map<String, IssuedItem> items,
            AttachmentSubjectReader attachmentSubjectReader) {
        this.scope = scope;
        this.items = items;
        this.attachmentSubjectReader = attachmentSubjectReader;
        this.authorisations = scope.isOwn()
                ? List.of()
                : attachmentSubjectReader.authorisationsToMake(scope.party().id());
    }

    List<AttachmentSubject> find(AttachmentRequest request) throws NotFound {
        if (!scope.isOwn() && authorisations.isEmpty()) {
            throw new NotFound("", "attachment.not-authorised", scope.brandName());
        } else if (!request.codes().isEmpty()) {
            return items(request.codes());
        } else if (!request.heat().isEmpty()) {
            return List.of(heat("heat", request.heat(), request.supplier()));
        } else if (request.lot().isEmpty()) {
            throw new NotFound("code", "attachment.no-subject");
        }
        // records of parts call a supplier's heat its lot
        boolean ofSupplier = !request.supplier().isEmpty()
                || (scope.isOwn() && isOnlyOfSuppliers(request.lot()))
                || (!scope.isOwn()
                        && authorisations.stream()
                                .noneMatch(one -> one.acts().contains(AuthorisableAct.RELEASE.written())));
        return List.of(
                ofSupplier ? heat("lot", request.lot(), request.supplier()) : lot(request.lot(), request.gtin()));
    }

    private boolean isOnlyOfSuppliers(String lot) {
        return lotsByLabel.computeIfAbsent(lot, attachmentSubjectReader::lots).isEmpty()
                && !attachmentSubjectReader.makersOfHeat(lot).isEmpty();
    }

    private List<AttachmentSubject> items(List<String> codes) throws NotFound {
        if (codes.size() > AttachmentRequest.CODES_MAX) {
            throw new NotFound("code", "attachment.too-many-codes", AttachmentRequest.CODES_MAX);
        }
        Map<BatchRef, BitSet> byBatch = new TreeMap<>();
        for (String code : codes) {
            IssuedItem item = items.get(code);
            if (item == null || !item.brand().equals(scope.brand())) {
                throw new NotFound("code", "attachment.code-unknown", code, scope.brandName());
            } else if (!scope.isOwn() && !isMadeByPartner(item)) {
                throw new NotFound("code", "attachment.not-yours", code);
            }
            byBatch.computeIfAbsent(item.ref(), ref -> new BitSet()).set(item.index());
        }
        List<AttachmentSubject> runs = new ArrayList<>();
        byBatch.forEach((ref, indices) -> {
            for (int first = indices.nextSetBit(0);
                    first >= 0;
                    first = indices.nextSetBit(indices.nextClearBit(first))) {
                runs.add(new AttachmentSubject.Items(ref, first, indices.nextClearBit(first) - 1));
            }
        });
        return runs;
    }

    private boolean isMadeByPartner(IssuedItem item) {
        return authorisations.stream().anyMatch(one -> one.covers(item.productId()))
                && madeByPartner
                        .computeIfAbsent(item.ref(), this::madeByPartner)
                        .get(item.index());
    }

    private BitSet madeByPartner(BatchRef ref) {
        List<IndexSpan> named = items.values().stream()
                .filter(item -> item.ref().equals(ref))
                .map(IssuedItem::index)
                .distinct()
                .sorted()
                .map(index -> new IndexSpan(index, index))
                .toList();
        return attachmentSubjectReader.madeBy(scope.party().id(), ref, named);
    }

    private AttachmentSubject lot(String label, String gtin) throws NotFound {
        List<ProductionLot> lots =
                lotsByLabel.computeIfAbsent(label, first -> attachmentSubjectReader.lots(label)).stream()
                        .filter(lot -> gtin.isEmpty() || attachmentSubjectReader.hasGtin(lot, gtin))
                        .filter(lot -> scope.isOwn()
                                || authorisations.stream()
                                        .anyMatch(one -> one.acts().contains(AuthorisableAct.RELEASE.written())
                                                && one.covers(lot.productId())))
                        .toList();
        if (lots.size() != 1) {
            throw lots.isEmpty()
                    ? new NotFound("lot", "attachment.lot-unknown", label)
                    : new NotFound("gtin", "attachment.lot-of-several", label);
        }
        return new AttachmentSubject.ProductionLot(lots.getFirst().id());
    }

    private AttachmentSubject heat(String field, String number, String supplier) throws NotFound {
        AttachmentSubject.Heat heat = new AttachmentSubject.Heat(
                scope.isOwn() ? maker(number, supplier) : scope.party().id(), number);
        if (heat.number().isEmpty() || heat.number().length() > PartMeasurementRecord.SERIAL_CHARACTERS_MAX) {
            throw new NotFound(field, "attachment.heat-form", PartMeasurementRecord.SERIAL_CHARACTERS_MAX);
        } else if (ImportTable.isShortened(number)) {
            throw new NotFound(field, "lots.shortened", number);
        }
        return heat;
    }

    /** Without a supplier, the one whose records name this heat. */
    private PartyId maker(String number, String supplier) throws NotFound {
        if (makers == null) {
            makers = attachmentSubjectReader.makers(scope);
        }
        List<PartyId> fitting = supplier.isEmpty()
                ? attachmentSubjectReader.makersOfHeat(number)
                : makers.entrySet().stream()
                        .filter(one -> one.getKey().value().equals(supplier)
                                || LotRepository.tidy(one.getValue()).equalsIgnoreCase(LotRepository.tidy(supplier)))
                        .map(Map.Entry::getKey)
                        .toList();
        if (fitting.size() != 1) {
            throw supplier.isEmpty()
                    ? new NotFound("supplier", "attachment.supplier-missing", number)
                    : new NotFound("supplier", "attachment.supplier-unknown", supplier);
        }
        return fitting.getFirst();
    }
}
