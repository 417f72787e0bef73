package com.jitrace.app.web.console.trace;

import com.jitrace.app.consumer.report.ProblemReportFilter;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.delivery.DiscrepancySettlementService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.StoppedCountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects open problems of an item: a recall in the words for consumers, a hold, consumers' reports, and reports about its delivery. */
@RequestScoped
public class ItemWarningsView {

    /**
     * One problem.
     *
     * @param address page on which the user can react, or ""
     */
    public record Said(String words, String address) {}

    private final VerdictService verdictService;
    private final ProblemReportHandlingService problemReportHandlingService;
    private final DiscrepancySettlementService discrepancySettlementService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private final StoppedCountService stoppedCountService;

    @Inject
    ItemWarningsView(
            StoppedCountService stoppedCountService,
            VerdictService verdictService,
            ProblemReportHandlingService problemReportHandlingService,
            DiscrepancySettlementService discrepancySettlementService,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.stoppedCountService = stoppedCountService;
        this.verdictService = verdictService;
        this.problemReportHandlingService = problemReportHandlingService;
        this.discrepancySettlementService = discrepancySettlementService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    List<Said> of(Optional<Code> code, BatchRef ref, int index, boolean recalled) {
        List<Said> all = new ArrayList<>();
        if (recalled) {
            code.ifPresent(known -> all.add(recall(known)));
        }
        if (stoppedCountService.isHeld(ref, index)) {
            all.add(new Said(consolePageContext.say("item.held"), ""));
        }
        discrepancySettlementService.newest().stream()
                .filter(line -> line.state().isOpen()
                        && line.ref().equals(ref)
                        && line.first() <= index
                        && index <= line.last())
                .forEach(line -> all.add(new Said(
                        consolePageContext.say("difference." + line.kind()), "/console/incoming.xhtml#reports")));
        code.ifPresent(known -> all.addAll(reports(known)));
        return all;
    }

    private Said recall(Code code) {
        VerdictWording words = new VerdictWording(
                verdictService
                        .verifyToProve(Optional.empty(), code.value(), CheckLocation.NONE)
                        .verdict(),
                consolePageContext.text());
        return new Said(words.headline() + " " + words.advice(), "");
    }

    private List<Said> reports(Code code) {
        boolean reads = user.required().has(Role.BRAND_ADMIN) || user.required().has(Role.BRAND_USER);
        return !reads
                ? List.of()
                : problemReportHandlingService
                        .all(new ProblemReportFilter("", "", ProductId.NONE, code.value()), 0)
                        .stream()
                        .filter(report -> report.status() != ProblemReportStatus.CLOSED
                                && report.subject().serial().equals(code.value()))
                        .map(report -> new Said(
                                consolePageContext.say(
                                        "item.reported",
                                        consolePageContext.say(
                                                "report.kind." + report.words().kind()),
                                        report.words().details()),
                                "/console/reports.xhtml?id=" + report.id()))
                        .toList();
    }
}
