package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintOrderViewService;
import com.jitrace.app.goods.selection.ItemSet;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(name = "PrintOrderAnswer")
public record PrintOrderResponse(
        String id,
        PrintOrder.PrintState state,
        String brand,

        @Schema(description = "Its party; empty when the brand prints itself")
        String printer,

        String batch,
        String product,
        String lot,
        int first,
        int last,
        int count,
        LabelFormat format,
        boolean hiddenCodes,
        String note,
        @Schema(description = "Milliseconds since 1970") long orderedAt,

        @Schema(description = "Of the archive; empty until it is written")
        String sha256,

        int downloads,
        Optional<PrintReportAnswer> report) {
    public record PrintReportAnswer(
            int number,
            int printed,
            int wasted,

            @Schema(description = "Ranges like 7F3KQ/11-19, counted from 0")
            List<String> wastedItems,

            @Schema(description = "For the brand: how many wasted codes are cancelled on the chain")
            Optional<Integer> cancelled,

            @Schema(description = "For the brand: wasted codes that were released, and are not cancelled")
            Optional<List<String>> inUse) {}

    static PrintOrderResponse of(PrintOrder order, String brand, Optional<PrintOrderViewService.WasteBalance> balance) {
        int count = order.items().count();
        int wasted = order.wasted().count();
        return new PrintOrderResponse(
                order.id(),
                order.state(),
                brand,
                order.printer(),
                order.ref().value(),
                order.product(),
                order.lot(),
                order.span().first(),
                order.span().last(),
                count,
                order.archive().format(),
                order.hasHiddenCodes(),
                order.note(),
                order.orderedAt(),
                order.archive().sha256(),
                order.archive().downloads(),
                order.report()
                        .map(report -> new PrintReportAnswer(
                                report.number(),
                                count - wasted,
                                wasted,
                                ranges(report.wasted()),
                                balance.map(PrintOrderViewService.WasteBalance::cancelled),
                                balance.map(one -> ranges(one.inUse())))));
    }

    private static List<String> ranges(ItemSet items) {
        return items.stretches().stream()
                .map(one -> one.ref() + "/" + one.first() + (one.count() > 1 ? "-" + one.last() : ""))
                .toList();
    }
}
