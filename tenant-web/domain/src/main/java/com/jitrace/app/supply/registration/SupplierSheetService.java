package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.PartLabel;
import com.jitrace.app.supply.part.PartLabelPrinter;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.registration.SupplierSheetService.ListedSheet;
import com.jitrace.app.supply.registration.SupplierSheetService.SheetState;
import com.jitrace.app.sync.outbox.OutboxRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Lists the sheets that were entered for suppliers, and prints the labels of their parts. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class SupplierSheetService {
    public static final int ROWS_MAX = 200;

    /** How far the chain has the parts of a sheet. */
    public enum SheetState {
        PENDING,
        FINAL,
        REFUSED
    }

    /** @param labels one for each box, and one for each part that is in none */
    public record ListedSheet(SupplierSheet sheet, String supplier, String part, SheetState state, int labels) {
        /** The number of each file's first label, from 0. */
        public List<Integer> labelFiles() {
            return IntStream.iterate(0, first -> first < labels, first -> first + PartLabel.LABELS_PER_FILE_MAX)
                    .filter(first -> !sheet.marks() && state == SheetState.FINAL)
                    .boxed()
                    .toList();
        }
    }

    private final UnitOfWork unitOfWork;
    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final OutboxRepository outboxRepository;
    private final SupplierSheetRepository sheets;
    private final PartLabelPrinter printer;
    private final PartRepository partRepository;

    @Inject
    SupplierSheetService(
            UnitOfWork unitOfWork,
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            OutboxRepository outboxRepository,
            SupplierSheetRepository sheets,
            PartLabelPrinter printer,
            PartRepository partRepository) {
        this.partRepository = partRepository;
        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.outboxRepository = outboxRepository;
        this.unitOfWork = unitOfWork;
        this.sheets = sheets;
        this.printer = printer;
    }

    /** Newest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<ListedSheet> list(int offset) {
        return unitOfWork.inTransaction(
                () -> sheets.newest(offset, ROWS_MAX).stream().map(this::listed).toList());
    }

    /** One file of labels as PDF; empty unless the sheet has one that begins with this label. */
    public Optional<byte[]> labels(BatchRef ref, int first) {
        return unitOfWork
                .inTransaction(() -> sheets.find(ref).map(this::listed))
                .filter(listed -> listed.labelFiles().contains(first))
                .map(listed -> printer.printOwn(
                        ref,
                        first,
                        listed.part(),
                        listed.supplier(),
                        unitOfWork.inTransaction(() -> partRepository.sheetBoxes(ref))));
    }

    private ListedSheet listed(SupplierSheet sheet) {
        SheetState state = switch (outboxRepository.state(sheet.outboxId())) {
            case FINAL -> sheet.isRegistered() ? SheetState.FINAL : SheetState.PENDING;
            case REFUSED -> SheetState.REFUSED;
            default -> SheetState.PENDING;
        };
        return new ListedSheet(
                sheet,
                partnershipRepository.nameOf(sheet.partyId()).orElse(""),
                productRepository.find(sheet.productId()).map(Product::name).orElse(""),
                state,
                sheet.pieces()
                        - partRepository.sheetBoxes(sheet.ref()).stream()
                                .mapToInt(box -> box.count() - 1)
                                .sum());
    }
}
