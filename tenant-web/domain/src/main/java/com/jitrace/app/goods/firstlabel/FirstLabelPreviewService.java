package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.LabelAddressFinder;
import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelItemData;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.LabelPrintCheck;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Draws the first label of the guided start with its real code, once its print order is approved. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class FirstLabelPreviewService {
    /** @param link the address in its symbol */
    public record ShownLabel(String svg, String link) {}

    private final UnitOfWork unitOfWork;
    private final FirstLabelProgressService firstLabelProgressService;
    private final LabelPreviewService labelPreviewService;
    private final ItemCodeAccessService itemCodeAccessService;
    private final LabelAddressFinder labelAddressFinder;

    @Inject
    FirstLabelPreviewService(
            UnitOfWork unitOfWork,
            FirstLabelProgressService firstLabelProgressService,
            LabelPreviewService labelPreviewService,
            ItemCodeAccessService itemCodeAccessService,
            LabelAddressFinder labelAddressFinder) {
        this.unitOfWork = unitOfWork;
        this.firstLabelProgressService = firstLabelProgressService;
        this.labelPreviewService = labelPreviewService;
        this.itemCodeAccessService = itemCodeAccessService;
        this.labelAddressFinder = labelAddressFinder;
    }

    public Optional<ShownLabel> show() {
        FirstLabelStatus now = firstLabelProgressService.read();
        if (!now.isReadyFor(FirstLabelStatus.Next.SCAN)
                || !(labelPreviewService.ofBatch(LabelDesign.STANDARD, now.ref(), "")
                        instanceof LabelPrintCheck.Printable proof)) {
            return Optional.empty();
        }
        OrganisationId brand = unitOfWork.user().organisation();
        return itemCodeAccessService
                .item(brand, now.ref(), 0)
                .map(item -> new ShownLabel(
                        proof.svg(new LabelItemData(
                                now.ref().value(), 1, item.code().value(), "")),
                        labelAddressFinder
                                .of(brand)
                                .digitalLink(item.gtin().value(), item.code().value())));
    }
}
