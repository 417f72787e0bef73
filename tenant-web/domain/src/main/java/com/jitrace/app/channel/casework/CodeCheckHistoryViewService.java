package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casefacts.AlertItemRangeQueries;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Shows a brand the checks, the mark and the alerts of one of its codes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class CodeCheckHistoryViewService {
    /** The lists are newest first. */
    public record CodeChecks(
            ItemNumberRange item, CheckHistory history, List<DailyCheckCount> days, List<Alert> alerts) {}

    private final UnitOfWork unitOfWork;
    private final CodeLookup codeLookup;
    private final ItemCodeAccessService itemCodeAccessService;
    private final AlertRepository alertRepository;
    private final AlertItemRangeQueries alertItemRangeQueries;
    private final CheckHistoryRepository checkHistoryRepository;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    CodeCheckHistoryViewService(
            UnitOfWork unitOfWork,
            CodeLookup codeLookup,
            ItemCodeAccessService itemCodeAccessService,
            AlertRepository alertRepository,
            AlertItemRangeQueries alertItemRangeQueries,
            CheckHistoryRepository checkHistoryRepository,
            CodeBatchRepository codeBatchRepository) {
        this.unitOfWork = unitOfWork;
        this.codeLookup = codeLookup;
        this.itemCodeAccessService = itemCodeAccessService;
        this.alertRepository = alertRepository;
        this.alertItemRangeQueries = alertItemRangeQueries;
        this.checkHistoryRepository = checkHistoryRepository;
        this.codeBatchRepository = codeBatchRepository;
    }

    /**
     * Empty unless the signed-in user's brand issued the code.
     *
     * @param named the code, its link, or the item's name like 7F3KQ/12
     */
    public Optional<CodeChecks> find(String named) {
        String plain = codeLookup
                .read(unitOfWork.user().organisation(), named)
                .map(Code::value)
                .orElse(named);
        return unitOfWork.inTransaction(() -> item(plain)
                .map(item -> new CodeChecks(
                        item,
                        checkHistoryRepository.of(item.ref(), item.first(), unitOfWork.now()),
                        alertItemRangeQueries.checksOf(item.ref(), item.first()),
                        alertRepository.ofItem(item.ref(), item.first()))));
    }

    /** The item's code, for the link to its public page. It stays a secret until somebody has checked it, or an alert is about it. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<Code> seenCode(String named) {
        return find(named)
                .filter(found -> found.history().checks() > 0 || !found.alerts().isEmpty())
                .flatMap(found -> itemCodeAccessService.item(
                        unitOfWork.user().organisation(),
                        found.item().ref(),
                        found.item().first()))
                .map(IssuedItem::code);
    }

    private Optional<ItemNumberRange> item(String named) {
        return ScannedLabelText.code(named)
                .flatMap(code -> codeLookup.locate(unitOfWork.user().organisation(), code))
                .map(issued -> new ItemNumberRange(issued.ref(), issued.index(), issued.index()))
                .or(() -> ItemNumberRange.read(named)
                        .filter(ItemNumberRange::isOne)
                        .filter(item -> codeBatchRepository.hasItem(item.ref(), item.first())));
    }
}
