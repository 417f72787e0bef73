package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ItemCodeAccessService.CodePurpose;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.label.LabelArchive;
import com.jitrace.app.goods.label.LabelItemData;
import com.jitrace.app.goods.label.LabelPreviewService;
import com.jitrace.app.goods.label.LabelPrintCheck;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/** The job that writes the archive of a print order. */
@ApplicationScoped
class PrintFileJob implements JobHandler {
    /** Longer than other lists of codes, because a printer may be closed for days. */
    private static final Duration KEPT = Duration.ofDays(7);

    private final PrintOrderAccess printOrderAccess;
    private final LabelPreviewService labelPreviewService;
    private final ItemCodeAccessService itemCodeAccessService;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    PrintFileJob(
            PrintOrderAccess printOrderAccess,
            LabelPreviewService labelPreviewService,
            ItemCodeAccessService itemCodeAccessService,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.printOrderAccess = printOrderAccess;
        this.labelPreviewService = labelPreviewService;
        this.itemCodeAccessService = itemCodeAccessService;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    @Override
    public String kind() {
        return PrintOrder.KIND;
    }

    @Override
    public long smallStepsMax() {
        return 2_000;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        PrintOrder order = printOrderAccess.at(
                run.organisation(),
                () -> printOrderQueries.get(run.organisation(), run.parameters().text("order")));
        return switch (labelPreviewService.ofBatch(order.design(), order.ref(), order.lot())) {
            case LabelPrintCheck.Printable proof -> write(run, order, proof);
            case LabelPrintCheck.Unprintable not -> {
                LocalisableMessage why = not.faults().getFirst().why();
                yield new JobResult.NotDone(why.key(), String.join(" ", why.arguments()));
            }
        };
    }

    private JobResult write(JobRun run, PrintOrder order, LabelPrintCheck.Printable proof) throws IOException {
        RevealedCodes codes = itemCodeAccessService
                .open(
                        order.brand(),
                        CodePurpose.APPROVED_FILE,
                        order.ref(),
                        order.items().count())
                .orElseThrow();
        int[] indexes = order.items().stretches().stream()
                .flatMapToInt(one -> IntStream.rangeClosed(one.first(), one.last()))
                .toArray();
        PrivateResultFile result = new PrivateResultFile(run);
        new LabelArchive(proof, order.archive().format(), order.archive().labelsPerFile())
                .write(
                        indexes.length,
                        position -> {
                            Code code = codes.code(indexes[position]);
                            return new LabelItemData(
                                    order.ref().value(),
                                    indexes[position] + 1,
                                    code.value(),
                                    order.hasHiddenCodes() ? codes.hidden(code).reveal() : "");
                        },
                        done -> run.progress(done, indexes.length),
                        result.open());
        JobResult.ResultFile file = result.written(
                "labels-" + order.ref() + "-" + (order.span().first() + 1) + "-"
                        + (order.span().last() + 1) + ".zip",
                "application/zip",
                indexes.length);
        printOrderAccess.at(order.brand(), () -> {
            run.passPointOfNoReturn();
            printOrderRepository.lock(order.id()).finishWriting(file.sha256(), proof.svg());
            if (printOrderAccess.current(order).state() == PrintOrder.PrintState.WRITING) {
                printOrderAccess.publish(order, PrintOrder.PrintState.READY);
            }
            return true;
        });
        return new JobResult.Finished(Optional.of(file), order.ref().value(), Optional.of(KEPT));
    }
}
