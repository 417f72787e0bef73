package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.despatch.DespatchDifference;
import com.jitrace.app.goods.despatch.DespatchQueries;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists despatches, or shows one with its differences. */
@Named
@RequestScoped
public class DespatchesPage {
    private static final int RANGES_SHOWN_MAX = 50;

    private @Nullable List<Despatch> chosen;
    private final DespatchQueries despatchQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    DespatchesPage(
            DespatchQueries despatchQueries,
            GoodsNameQueries goodsNameQueries,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.despatchQueries = despatchQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<Despatch> rows() {
        return query -> pageAddress.text("id").isEmpty() ? despatchQueries.page(query) : ListRows.of(chosen(), query);
    }

    public List<Despatch> chosen() {
        if (chosen == null) {
            chosen = pageAddress.text("id").isEmpty()
                    ? List.of()
                    : despatchQueries.find(pageAddress.text("id")).stream().toList();
        }
        return chosen;
    }

    public String partner(Despatch despatch) {
        return consolePageContext.say(
                despatch.byUs() ? "despatch.to" : "despatch.from",
                goodsNameQueries
                        .parties()
                        .getOrDefault(despatch.partner(), consolePageContext.say("despatch.a-partner")));
    }

    public String orders(Despatch despatch) {
        return despatch.orders().isEmpty()
                ? ""
                : consolePageContext.say("despatch.of-order", String.join(", ", despatch.orders()));
    }

    public String goods(Despatch despatch) {
        return despatch.shipped().stream()
                .limit(RANGES_SHOWN_MAX)
                .map(one -> consolePageContext.items(
                        one.ref() + "/" + one.first() + (one.count() == 1 ? "" : "-" + one.last())))
                .collect(Collectors.joining("; ", "", despatch.shipped().size() > RANGES_SHOWN_MAX ? " …" : ""));
    }

    public String product(DespatchDifference difference) {
        return difference.gtin().isEmpty()
                ? consolePageContext.say("despatch.unidentified")
                : (difference.product() + " " + difference.gtin()).strip();
    }

    public String lots(DespatchDifference difference) {
        return difference.kind() == DespatchDifference.DifferenceKind.WRONG_LOT
                ? consolePageContext.say("despatch.lot-instead", difference.foundLot(), difference.expectedLot())
                : difference.expectedLot() + difference.foundLot();
    }

    public boolean mayCount(Despatch despatch) {
        return !despatch.byUs() && PageAccess.allows("/console/incoming.xhtml", user.required());
    }

    /** A number that several despatches have would not name this one. */
    public String countAddress(Despatch despatch) {
        return "/console/incoming.xhtml?open=count&despatch="
                + pageAddress.encoded(
                        despatchQueries
                                                .page(new ListQuery(
                                                        despatch.name().strip(), "", false, 1, 1))
                                                .total()
                                        == 1
                                ? despatch.name()
                                : despatch.id());
    }

    public boolean hasSurplus(Despatch despatch) {
        return mayCount(despatch)
                && despatch.differences().stream()
                        .anyMatch(one -> one.stage() == DespatchDifference.DifferenceStage.RECEIVING
                                && one.kind() != DespatchDifference.DifferenceKind.DATA_WITHOUT_GOODS);
    }
}
