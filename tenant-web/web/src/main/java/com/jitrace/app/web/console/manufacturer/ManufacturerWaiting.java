package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.supply.purchasing.OrderingParts;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.ReadingNotices;
import com.jitrace.app.supply.quality.Severity;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.supply.receiving.WaitingScanService;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists on a manufacturer's home page the parts at its gates, open quality notices and late orders. */
@Dependent
class ManufacturerWaiting implements WorkWaiting {
    private static final String NOTICES = "/console/quality.xhtml";

    private final WaitingPartQueries waitingPartQueries;
    private final OrderingParts orders;
    private final ReadingNotices notices;
    private final WaitingScanService waitingScans;
    private final Shell shell;

    @Inject
    ManufacturerWaiting(
            WaitingPartQueries waitingPartQueries,
            OrderingParts orders,
            ReadingNotices notices,
            WaitingScanService waitingScans,
            Shell shell) {
        this.waitingScans = waitingScans;
        this.waitingPartQueries = waitingPartQueries;
        this.orders = orders;
        this.notices = notices;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        List<Todo> all = new ArrayList<>();
        boolean brand = who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
        if (brand || who.has(Role.CLERK)) {
            add(all, "aside", waitingPartQueries.count(), "/console/aside.xhtml", false);
            add(all, "unrecorded", waitingScans.count(), "/console/aside.xhtml", false);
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
        return all;
    }

    private void add(List<Todo> all, String what, long count, String link, boolean urgent) {
        if (count > 0) {
            all.add(new Todo(shell.say("purchasing.home." + what, count), link, urgent));
        }
    }
}
