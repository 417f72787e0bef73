package com.jitrace.app.web.console.supplier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.purchasing.OrderingParts;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.RatingSuppliers;
import com.jitrace.app.supply.purchasing.TakingPartsBack;
import com.jitrace.app.supply.quality.AnsweringClaims;
import com.jitrace.app.supply.quality.Claim;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.Severity;
import com.jitrace.app.supply.receiving.ListingAside;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists on the home page what waits between a manufacturer and its suppliers. */
@Dependent
class SupplyWaiting implements WorkWaiting {
    private static final String DELIVERIES = "/console/deliveries.xhtml";
    private static final String NOTICES = "/console/quality.xhtml";

    private final ListingAside aside;
    private final OrderingParts orders;
    private final ReadingNotices notices;
    private final AnsweringClaims claims;
    private final ReturnsForm returns;

    @Inject
    private Shell shell;

    @Inject
    private RatingSuppliers rating;

    @Inject
    SupplyWaiting(
            ListingAside aside,
            OrderingParts orders,
            ReadingNotices notices,
            AnsweringClaims claims,
            ReturnsForm returns) {
        this.aside = aside;
        this.orders = orders;
        this.notices = notices;
        this.claims = claims;
        this.returns = returns;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        List<Todo> all = new ArrayList<>();
        boolean brand = who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
        if (brand || who.has(Role.CLERK)) {
            add(all, "aside", aside.count(), "/console/aside.xhtml", false);
        }
        if (brand) {
            List<QualityNotice> open =
                    notices.all().stream().filter(QualityNotice::isOpen).toList();
            add(
                    all,
                    "notices",
                    open.size(),
                    NOTICES,
                    open.stream().anyMatch(one -> one.finding().severity() == Severity.CRITICAL));
            add(all, "late", orders.late(), "/console/suppliers.xhtml", false);
        }
        if (who.has(Role.SUPPLIER)) {
            add(all, "claims", claims.all().stream().filter(Claim::awaitsAnswer).count(), NOTICES, true);
            add(
                    all,
                    "orders",
                    orders.received().stream().filter(PartOrder::isOpen).count(),
                    DELIVERIES,
                    false);
            add(
                    all,
                    "returns",
                    returns.coming().stream()
                            .mapToLong(TakingPartsBack.Parcel::pieces)
                            .sum(),
                    DELIVERIES,
                    false);
            rating.newlyStopped()
                    .forEach(one -> all.add(new Todo(
                            shell.say(
                                    "purchasing.home.stopped", one.customer(), one.part(), one.held(), one.recalled()),
                            DELIVERIES)));
        }
        return all;
    }

    private void add(List<Todo> all, String what, long count, String link, boolean urgent) {
        if (count > 0) {
            all.add(new Todo(shell.say("purchasing.home." + what, count), link, urgent));
        }
    }
}
