package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.purchasing.PartOrderService;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityNotice;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import com.jitrace.app.supply.receiving.PartsAwaitingRecordsService;
import com.jitrace.app.supply.receiving.WaitingPartQueries;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists on a manufacturer's home page the parts at its gates, open quality notices and late orders. */
@Dependent
class IncomingPartsTodoSource implements TodoSource {
    private static final String NOTICES = "/console/quality.xhtml";

    private final WaitingPartQueries waitingPartQueries;
    private final PartOrderService partOrderService;
    private final QualityNoticeViewService qualityNoticeViewService;
    private final PartsAwaitingRecordsService partsAwaitingRecordsService;
    private final ConsolePageContext consolePageContext;

    @Inject
    IncomingPartsTodoSource(
            WaitingPartQueries waitingPartQueries,
            PartOrderService partOrderService,
            QualityNoticeViewService qualityNoticeViewService,
            PartsAwaitingRecordsService partsAwaitingRecordsService,
            ConsolePageContext consolePageContext) {
        this.partsAwaitingRecordsService = partsAwaitingRecordsService;
        this.waitingPartQueries = waitingPartQueries;
        this.partOrderService = partOrderService;
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        boolean brand = who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
        if (brand || who.has(Role.CLERK)) {
            add(all, "aside", waitingPartQueries.count(), "/console/aside.xhtml", false);
            add(all, "unrecorded", partsAwaitingRecordsService.count(), "/console/aside.xhtml", false);
        }
        if (brand) {
            List<QualityNotice> open = qualityNoticeViewService.all().stream()
                    .filter(QualityNotice::isOpen)
                    .toList();
            add(
                    all,
                    "notices",
                    open.size(),
                    NOTICES,
                    open.stream().anyMatch(one -> one.finding().severity() == FaultSeverity.CRITICAL));
            add(all, "late", partOrderService.late(), "/console/suppliers.xhtml", false);
        }
        return all;
    }

    private void add(List<Todo> all, String what, long count, String link, boolean urgent) {
        if (count > 0) {
            all.add(new Todo(consolePageContext.say("purchasing.home." + what, count), link, urgent));
        }
    }
}
