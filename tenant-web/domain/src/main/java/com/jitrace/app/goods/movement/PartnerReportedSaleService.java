package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.command.MovementOnBehalfCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Records in a brand's name the sale of an item that a partner without records has sold. The caller has checked the user's right. */
@ApplicationScoped
public class PartnerReportedSaleService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MovementPlanner planner;

    @Inject
    PartnerReportedSaleService(UnitOfWork unitOfWork, Databases databases, MovementPlanner planner) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.planner = planner;
    }

    /** @param alongside runs in the brand's transaction that records it */
    public RecordingResult record(
            IssuedItem item, PlaceInput where, LocalDate day, Consumer<RecordingResult.Waiting> alongside) {
        SignedInUser user = unitOfWork.user();
        SignedInUser forBrand = new SignedInUser(
                user.accountId(), item.brand().value(), user.displayName(), user.organisationName(), user.roles());
        SellGoodsCommand sale =
                SellGoodsCommand.on(Optional.of(day), GoodsSelection.Found.of(item), where, unitOfWork.now());
        Supplier<RecordingResult> writer = planner.plan(forBrand, new MovementOnBehalfCommand(sale), Map.of())
                .writer();
        return databases.inTransaction(item.brand(), () -> {
            RecordingResult recorded = writer.get();
            if (recorded instanceof RecordingResult.Waiting waiting) {
                alongside.accept(waiting);
            }
            return recorded;
        });
    }
}
