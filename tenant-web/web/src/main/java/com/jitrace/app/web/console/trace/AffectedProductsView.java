package com.jitrace.app.web.console.trace;

import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.supply.trace.AffectedProductService;
import com.jitrace.app.supply.trace.AffectedProducts;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.market.LotReceiversView;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The products and customers of the trace or the quality notice in the address. */
@Named
@RequestScoped
public class AffectedProductsView {
    private @Nullable AffectedProducts products;
    private final AffectedProductService affectedProductService;
    private final TraceService traceService;
    private final QualityNoticeViewService qualityNoticeViewService;
    private final LotReceiversView lotReceiversView;
    private final PageAddress pageAddress;

    @Inject
    AffectedProductsView(
            AffectedProductService affectedProductService,
            TraceService traceService,
            QualityNoticeViewService qualityNoticeViewService,
            LotReceiversView lotReceiversView,
            PageAddress pageAddress) {
        this.affectedProductService = affectedProductService;
        this.traceService = traceService;
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.lotReceiversView = lotReceiversView;
        this.pageAddress = pageAddress;
    }

    private AffectedProducts products() {
        if (products == null) {
            Optional<TraceOrigin> origin = pageAddress.page().equals("trace")
                    ? traceService.find(pageAddress.text("of"))
                    : qualityNoticeViewService.find(pageAddress.text("id")).map(QualityNoticeViewService.View::origin);
            products = origin.map(affectedProductService::list).orElse(new AffectedProducts(List.of(), false));
        }
        return products;
    }

    /** The page has another list for the shipments of an own lot. */
    public List<AffectedProducts.Row> rows() {
        boolean hasReceivers = !lotReceiversView.shipments().isEmpty();
        return products().rows().stream()
                .filter(row -> !(hasReceivers && row.isNamed()))
                .toList();
    }

    public boolean isCut() {
        return products().cut();
    }
}
