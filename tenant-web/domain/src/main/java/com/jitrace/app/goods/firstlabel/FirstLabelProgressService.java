package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.CodeBatch;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.firstlabel.FirstLabelStatus.Next;
import com.jitrace.app.goods.printing.PrintOrder;
import com.jitrace.app.goods.printing.PrintOrderViewService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Finds the next step from the records, so that a step which failed or was undone on another page is offered again. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class FirstLabelProgressService {
    private record Position(Next next, boolean pending) {}

    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final PrintOrderViewService printOrderViewService;
    private final ProductRepository productRepository;
    private final CodeBatchRepository codeBatchRepository;
    private final FirstLabelRepository firstLabelRepository;
    private final OutboxRepository outboxRepository;

    @Inject
    FirstLabelProgressService(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            PrintOrderViewService printOrderViewService,
            ProductRepository productRepository,
            CodeBatchRepository codeBatchRepository,
            FirstLabelRepository firstLabelRepository,
            OutboxRepository outboxRepository) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.printOrderViewService = printOrderViewService;
        this.productRepository = productRepository;
        this.codeBatchRepository = codeBatchRepository;
        this.firstLabelRepository = firstLabelRepository;
        this.outboxRepository = outboxRepository;
    }

    public FirstLabelStatus read() {
        FirstLabelProgress row = unitOfWork.inTransaction(firstLabelRepository::find);
        Optional<PrintOrder> print = Optional.of(row.printId())
                .filter(id -> !id.isEmpty())
                .flatMap(printOrderViewService::find)
                .filter(FirstLabelProgressService::stands);
        // codes that were printed outside the guide must not get a second label
        boolean printedElsewhere = print.isEmpty()
                && !row.ref().isEmpty()
                && printOrderViewService.ofBatch(row.ref()).stream().anyMatch(FirstLabelProgressService::stands);
        return unitOfWork.inTransaction(() -> {
            Optional<CodeBatch> batch =
                    codeBatchRepository.find(row.ref()).filter(one -> one.state() != CodeBatch.State.GIVEN_UP);
            long outboxId = row.outboxId() > 0
                    ? row.outboxId()
                    : batch.map(CodeBatch::outboxId).orElse(0L);
            Optional<OutboxMessage> last = outboxRepository.find(outboxId);
            boolean refused = last.filter(one -> one.state() == OutboxMessage.State.REFUSED)
                    .isPresent();
            boolean open = !refused
                    && last.filter(one -> one.state() != OutboxMessage.State.FINAL)
                            .isPresent();
            Position at = beforeCodes(row, batch.isPresent(), refused)
                    .orElseGet(() -> printedElsewhere ? new Position(Next.CODES, false) : withCodes(row, print, open));
            return new FirstLabelStatus(
                    at.next(),
                    at.pending(),
                    row.productId(),
                    row.ref(),
                    row.printId(),
                    batch.map(CodeBatch::count).orElse(0),
                    last);
        });
    }

    private static boolean stands(PrintOrder order) {
        return !order.withdrawn() && order.state() != PrintOrder.PrintState.DECLINED;
    }

    /** Empty once the codes are issued. */
    private Optional<Position> beforeCodes(FirstLabelProgress row, boolean ordered, boolean refused) {
        boolean gone = productRepository
                .find(row.productId())
                .map(Product::isWithdrawn)
                .orElse(true);
        boolean recorded = readModelQueries.product(row.productId()).isPresent();
        if (gone || (!recorded && refused)) {
            return Optional.of(new Position(Next.PRODUCT, false));
        }
        if (readModelQueries.batch(row.ref()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(ordered && !refused ? new Position(Next.LABELS, true) : new Position(Next.CODES, !recorded));
    }

    private Position withCodes(FirstLabelProgress row, Optional<PrintOrder> print, boolean releasing) {
        List<String> status = ItemStateRun.within(readModelQueries.runs(row.ref(), 0, 0), 0, 0).stream()
                .map(run -> run.state().status())
                .toList();
        if (status.contains(ItemState.CANCELLED)) {
            return new Position(Next.CODES, false);
        }
        if (print.isEmpty()) {
            return new Position(Next.LABELS, false);
        }
        if (print.get().state() == PrintOrder.PrintState.WAITING) {
            return new Position(Next.RELEASE, true);
        }
        return new Position(status.contains(ItemState.ISSUED) && !releasing ? Next.RELEASE : Next.SCAN, releasing);
    }
}
