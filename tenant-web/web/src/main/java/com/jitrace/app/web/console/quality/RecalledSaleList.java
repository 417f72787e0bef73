package com.jitrace.app.web.console.quality;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.recall.RecalledSale;
import com.jitrace.app.supply.recall.RecalledSaleService;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recalled items whose sale this organisation has recorded. */
@Named
@RequestScoped
public class RecalledSaleList {
    private final RecalledSaleService sales;
    private final CurrentUser user;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<RecalledSale> rows;

    @Inject
    RecalledSaleList(
            RecalledSaleService sales,
            CurrentUser user,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.sales = sales;
        this.user = user;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    /** A recall's page lists that recall's sales; a partner's questions list those that it has recorded. */
    public boolean isOfBrand() {
        return pageAddress.page().equals("recalls");
    }

    public List<RecalledSale> getRows() {
        if (rows == null) {
            rows = isOfBrand() ? ofRecall(pageAddress.number("id", -1)) : ofPartner();
        }
        return rows;
    }

    private List<RecalledSale> ofRecall(long recall) {
        return recall < 0
                ? List.of()
                : sales.asBrand().stream()
                        .filter(sale -> sale.recall() == recall)
                        .toList();
    }

    private List<RecalledSale> ofPartner() {
        return user.required().has(Role.DISTRIBUTOR) ? sales.asPartner() : List.of();
    }

    public boolean isCut() {
        return getRows().size() >= RecalledSaleService.SALES_MAX;
    }

    public String items(RecalledSale sale) {
        return consolePageContext.items(
                ItemRangeOrUnit.items(sale.ref(), sale.first(), sale.last()).toString());
    }

    public String place(RecalledSale sale) {
        return Regions.withCity(
                sale.city(), sale.region(), consolePageContext.text().language());
    }

    public String seller(RecalledSale sale) {
        return partyPlaceAndTimeWording.party(sale.seller().value());
    }
}
