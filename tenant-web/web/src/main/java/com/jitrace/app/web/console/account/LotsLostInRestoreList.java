package com.jitrace.app.web.console.account;

import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.restore.LotsLostInRestoreService;
import com.jitrace.app.sync.release.UnnamedLotQueries;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the items whose lot a brand has to name again after a restore. They stay a task when the checklist is finished. */
@Named
@RequestScoped
public class LotsLostInRestoreList implements TodoSource {
    private static final int RANGES_SHOWN_MAX = 5;

    /** @param items their first ranges, in words */
    public record Row(String id, String product, String items, boolean recalled) {}

    private final LotsLostInRestoreService lotsLostInRestoreService;
    private final RestoreReviewPage restoreReviewPage;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;
    private boolean cutOff;

    @Inject
    LotsLostInRestoreList(
            LotsLostInRestoreService lotsLostInRestoreService,
            RestoreReviewPage restoreReviewPage,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.lotsLostInRestoreService = lotsLostInRestoreService;
        this.restoreReviewPage = restoreReviewPage;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return concerns(who) && !restoreReviewPage.isOpen() && lotsLostInRestoreService.anyToName()
                ? List.of(new Todo(consolePageContext.say("restore.task.lots"), "/console/restore.xhtml"))
                : List.of();
    }

    public List<Row> rows() {
        if (rows == null) {
            List<UnnamedLotQueries.Range> ranges =
                    concerns(user.required()) ? lotsLostInRestoreService.ranges() : List.of();
            cutOff = ranges.size() == LotsLostInRestoreService.RANGES_MAX;
            rows = ranges.isEmpty() ? List.of() : withProducts(ranges);
        }
        return rows;
    }

    public boolean isCutOff() {
        return !rows().isEmpty() && cutOff;
    }

    /** The product and items of a lot, or "" if it is not lost. */
    public String describe(String id) {
        return rows().stream()
                .filter(row -> row.id().equals(id))
                .map(row -> row.product() + ": " + row.items())
                .findFirst()
                .orElse("");
    }

    private boolean concerns(SignedInUser who) {
        return who.has(Role.BRAND_ADMIN) && !restoreReviewPage.restores().isEmpty();
    }

    private List<Row> withProducts(List<UnnamedLotQueries.Range> ranges) {
        Map<String, GoodsNameQueries.BatchProduct> products = goodsNameQueries.products(
                ranges.stream().map(UnnamedLotQueries.Range::ref).distinct().toList());
        return ranges.stream()
                .collect(Collectors.groupingBy(UnnamedLotQueries.Range::lotId, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(lot -> new Row(
                        lot.getFirst().lotId(),
                        Optional.ofNullable(products.get(lot.getFirst().ref().value()))
                                .map(GoodsNameQueries.BatchProduct::name)
                                .orElse(""),
                        inWords(lot),
                        lot.getFirst().lotRecalled()))
                .toList();
    }

    /** A recalled lot shows all its ranges, because the brand needs them to repeat the recall. */
    private String inWords(List<UnnamedLotQueries.Range> ranges) {
        int shown = ranges.getFirst().lotRecalled() ? ranges.size() : RANGES_SHOWN_MAX;
        return ranges.stream()
                .limit(shown)
                .map(range -> new ItemNumberRange(range.ref(), range.firstIndex(), range.lastIndex())
                        .in(consolePageContext.text()))
                .collect(Collectors.joining(", ", "", ranges.size() > shown ? " …" : ""));
    }
}
