package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.LabelAddressFinder;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the labels of a batch that was drawn for a supplier. They have no hidden code, and each file is entered in the brand's security log. */
@ApplicationScoped
public class PartLabelPrinter {
    private final UnitOfWork unitOfWork;
    private final ItemCodeAccessService itemCodeAccessService;
    private final LabelAddressFinder labelAddressFinder;
    private final SupplierPartNumberService supplierPartNumberService;
    private final SecurityLog log;
    private final PartMakerQueries partMakerQueries;

    @Inject
    PartLabelPrinter(
            UnitOfWork unitOfWork,
            ItemCodeAccessService itemCodeAccessService,
            LabelAddressFinder labelAddressFinder,
            SupplierPartNumberService supplierPartNumberService,
            SecurityLog log,
            PartMakerQueries partMakerQueries) {
        this.unitOfWork = unitOfWork;
        this.itemCodeAccessService = itemCodeAccessService;
        this.labelAddressFinder = labelAddressFinder;
        this.supplierPartNumberService = supplierPartNumberService;
        this.log = log;
        this.partMakerQueries = partMakerQueries;
    }

    /** Empty unless the signed-in supplier has drawn the batch, is still authorised, and the batch has this index. */
    @Allowed(Role.SUPPLIER)
    public Optional<byte[]> printDrawn(BatchRef ref, int first) {
        RequestOrigin.requireRecentFactor();
        return supplierPartNumberService.drawn().stream()
                .filter(draw -> draw.ref().equals(ref) && draw.there() && first >= 0 && first < draw.count())
                .findFirst()
                .flatMap(
                        draw -> print(ref, first, draw.name(), unitOfWork.user().organisationName(), List.of()));
    }

    /**
     * For a batch of the signed-in manufacturer; the caller has checked that it belongs to a supplier's sheet.
     *
     * @param first the number of the first label, from 0
     * @param boxes each gets one label in place of those of its pieces
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
    public byte[] printOwn(BatchRef ref, int first, String part, String maker, List<PartsBoxLabel> boxes) {
        return print(ref, first, part, maker, boxes).orElseThrow();
    }

    private Optional<byte[]> print(BatchRef ref, int first, String part, String maker, List<PartsBoxLabel> boxes) {
        SignedInUser who = unitOfWork.user();
        IssuedBatch batch = itemCodeAccessService.findBatch(ref).orElseThrow();
        Map<Integer, PartsBoxLabel> boxAt = boxes.stream().collect(Collectors.toMap(PartsBoxLabel::first, box -> box));
        int[] indices = IntStream.iterate(
                        0,
                        index -> index < batch.batchCount(),
                        index -> index
                                + Optional.ofNullable(boxAt.get(index))
                                        .map(PartsBoxLabel::count)
                                        .orElse(1))
                .skip(first)
                .limit(PartLabel.LABELS_PER_FILE_MAX)
                .toArray();
        BaseUrl address = labelAddressFinder.of(batch.brand());
        return itemCodeAccessService
                .open(who.organisation(), ItemCodeAccessService.CodePurpose.DRAWN_LIST, ref, indices.length)
                .filter(codes -> !codes.isAdopted())
                .map(codes -> {
                    NavigableMap<Integer, StoredPartRecord> records = new TreeMap<>();
                    unitOfWork
                            .inTransaction(() -> partMakerQueries.records(ref))
                            .forEach(one -> records.put(one.first(), one));
                    log.record(who, SecurityEvent.Kind.EXPORT, ref + ".pdf");
                    return PartLabel.pdf(IntStream.of(indices)
                            .mapToObj(index -> {
                                Optional<StoredPartRecord> record = Optional.ofNullable(records.floorEntry(index))
                                        .map(Map.Entry::getValue)
                                        .filter(one -> index <= one.last());
                                String serial =
                                        record.map(StoredPartRecord::serial).orElse("");
                                String lot = line(
                                        "LOT ",
                                        record.map(StoredPartRecord::lot).orElse(""));
                                PartsBoxLabel box = boxAt.get(index);
                                if (box != null) {
                                    return new PartLabel(
                                            box.number(),
                                            box.number(),
                                            List.of(lot, "QTY " + box.count(), line("BOX ", serial), part, maker));
                                }
                                String code = codes.code(index).value();
                                // GS1 allows a number for use within a company in no Digital Link
                                String link = batch.gtin().isInternal()
                                        ? address.value() + "/c/" + code
                                        : address.digitalLink(batch.gtin().value(), code);
                                return new PartLabel(
                                        link,
                                        code,
                                        List.of(line("S/N ", serial), lot, part, maker, ref + " no. " + (index + 1)));
                            })
                            .toList());
                });
    }

    private static String line(String caption, String value) {
        return value.isEmpty() ? "" : caption + value;
    }
}
