package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** Takes the report of a print run. Its wasted codes are cancelled only when the brand accepts it, so that no printer can void good labels. */
@ApplicationScoped
public class PrintRunReportService {

    private final PrintOrderAccess printOrderAccess;
    private final CodeLookup codeLookup;
    private final CodeStateSorter codeStateSorter;
    private final Outbox outbox;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    PrintRunReportService(
            PrintOrderAccess printOrderAccess,
            CodeLookup codeLookup,
            CodeStateSorter codeStateSorter,
            Outbox outbox,
            BatchLotAndProductQueries batchLotAndProductQueries) {
        this.printOrderAccess = printOrderAccess;
        this.codeLookup = codeLookup;
        this.codeStateSorter = codeStateSorter;
        this.outbox = outbox;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /**
     * Replaces an earlier report. Each label must be either good or wasted.
     *
     * @param printed the number of good labels
     * @param lines the wasted and unprinted labels: their codes, or numbers like "12, 40-45"
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
    public PrintOrderStepResult<PrintOrder> report(String id, int printed, List<String> lines) {
        return printOrderAccess.change(id, (stored, order) -> report(stored, order, printed, lines));
    }

    private PrintOrderStepResult<PrintOrder> report(
            PrintOrderEntity stored, PrintOrder order, int printed, List<String> lines) {
        List<String> entries = WastedLabelList.entries(lines);
        if (!takesReport(order)) {
            return PrintOrderStepResult.refused("", "print.no-report");
        }
        if (entries.size() > WastedLabelList.ENTRIES_MAX) {
            return PrintOrderStepResult.refused("wasted", "print.too-many-entries", WastedLabelList.ENTRIES_MAX);
        }
        Function<Code, OptionalInt> codes = codesOf(order);
        WastedLabelList listed = WastedLabelList.read(entries, order, codes);
        WastedLabelList grouped = WastedLabelList.read(
                WastedLabelList.entries(
                        lines.stream().map(WastedLabelList::withoutThousands).toList()),
                order,
                codes);
        // "1,200" is two labels or one, and the number of good labels tells which
        WastedLabelList wasted = Stream.of(listed, grouped)
                .filter(one -> one.faults(order, printed).isEmpty())
                .findFirst()
                .orElse(listed.unknown().isEmpty() ? listed : grouped);
        if (!wasted.faults(order, printed).isEmpty()) {
            return new PrintOrderStepResult.Refused<>(wasted.faults(order, printed));
        }
        stored.report(wasted.items());
        return printOrderAccess.publish(order, PrintOrder.PrintState.REPORTED);
    }

    boolean takesReport(PrintOrder order) {
        return order.takesReport() && (!order.withdrawn() || printOrderAccess.isOwn(order));
    }

    Function<Code, OptionalInt> codesOf(PrintOrder order) {
        return codeLookup.indexes(order.brand(), order.ref());
    }

    /**
     * Closes the order and cancels the wasted codes that were never released. It can be repeated, should the chain refuse a cancellation.
     *
     * @param reportNumber of the report that the user has seen
     */
    @Allowed(Role.BRAND_ADMIN)
    public PrintOrderStepResult<RecordingResult.Waiting> accept(String id, int reportNumber) {
        return printOrderAccess.changeOwn(id, (stored, order) -> {
            if (order.report().filter(report -> report.number() == reportNumber).isEmpty()) {
                return PrintOrderStepResult.refused("report", "print.report-changed");
            }
            Optional<ItemSet> unused = codeStateSorter.untouched(order).map(order.wasted()::and);
            if (unused.isEmpty()) {
                return PrintOrderStepResult.refused("", "print.busy");
            }
            PartyId party = batchLotAndProductQueries.batchOf(order.ref()).brand();
            List<Long> submissions = new ArrayList<>();
            for (GoodsSelection.OfRanges portion : ItemRanges.portions(unused.get())) {
                CancelStatement cancel = new CancelStatement(
                        new EventGoods.Loose(portion.items()),
                        EventDetails.none().withAt(printOrderAccess.now()));
                submissions.add(outbox.add(order.brand(), party, "cancel", printOrderAccess.user(), List.of(cancel)));
            }
            if (order.state() != PrintOrder.PrintState.CLOSED) {
                stored.acceptReport();
                printOrderAccess.publish(order, PrintOrder.PrintState.CLOSED);
            }
            return PrintOrderStepResult.done(
                    new RecordingResult.Waiting(submissions, unused.get().count()));
        });
    }
}
