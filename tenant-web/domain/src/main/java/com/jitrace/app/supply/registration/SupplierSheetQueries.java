package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.supply.registration.SupplierSheetService.ListedSheet;
import com.jitrace.app.supply.registration.SupplierSheetService.SheetState;
import com.jitrace.app.sync.outbox.OutboxRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** Adds names and the state on the chain to a sheet, in the manufacturer's open database. */
@Dependent
class SupplierSheetQueries {

    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    SupplierSheetQueries(
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            OutboxRepository outboxRepository) {

        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.outboxRepository = outboxRepository;
    }

    ListedSheet listed(SupplierSheet sheet) {
        SheetState state = switch (outboxRepository.state(sheet.outboxId())) {
            case FINAL -> sheet.isRegistered() ? SheetState.FINAL : SheetState.PENDING;
            case REFUSED -> SheetState.REFUSED;
            default -> SheetState.PENDING;
        };
        return new ListedSheet(
                sheet,
                partnershipRepository.nameOf(sheet.partyId()).orElse(""),
                productRepository.find(sheet.productId()).map(Product::name).orElse(""),
                state);
    }
}
