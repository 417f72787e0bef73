package com.jitrace.app.web.console.route;

import com.jitrace.app.exchange.epcis.capture.EpcisCapture;
import com.jitrace.app.exchange.epcis.capture.PendingEpcisEventService;
import com.jitrace.app.exchange.epcis.step.EpcisHoldReason;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the EPCIS documents whose events wait or were refused. */
@Named
@RequestScoped
public class EpcisCapturesPage {

    private @Nullable List<String> customers;
    private final PendingEpcisEventService pendingEpcisEventService;
    private final UnitOfWork unitOfWork;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final MovementRoles movementRoles;

    @Inject
    EpcisCapturesPage(
            PendingEpcisEventService pendingEpcisEventService,
            UnitOfWork unitOfWork,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            MovementRoles movementRoles) {
        this.pendingEpcisEventService = pendingEpcisEventService;
        this.unitOfWork = unitOfWork;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
        this.movementRoles = movementRoles;
    }

    public DatabasePagedListSource<PendingEpcisEventService.OpenDocument> documents() {
        return pendingEpcisEventService::page;
    }

    public List<String> customers() {
        if (customers == null) {
            customers = pendingEpcisEventService.outsideCustomers();
        }
        return customers;
    }

    public String counts(PendingEpcisEventService.OpenDocument document) {
        EpcisCapture capture = document.capture();
        return consolePageContext.say("captures.counts", capture.moved(), capture.waiting(), capture.onlyStored())
                + (document.refused() == 0 ? "" : " " + consolePageContext.say("captures.refused", document.refused()));
    }

    public String cause(EpcisHoldReason hold) {
        return consolePageContext.say(
                "routes.in-event",
                String.valueOf(hold.place()),
                consolePageContext.say("captures.cause." + hold.cause()));
    }

    /** The end of a text's key. */
    public String stateOf(PendingEpcisEventService.OpenDocument document) {
        if (document.capture().running()) {
            return "running";
        }
        return document.needsPerson() ? "bad" : "wait";
    }

    public boolean offersSales(PendingEpcisEventService.OpenDocument document) {
        return !document.customers().isEmpty() && movementRoles.allow(AuthorisableAct.SELL);
    }

    /** What it means to record the shipments of the document in the address as sales. */
    public String salesMeaning() {
        List<String> unlisted = pendingEpcisEventService.unlistedCustomers(pageAddress.text("id"));
        return unlisted.isEmpty()
                ? consolePageContext.say("captures.gone")
                : consolePageContext.say("captures.sell-how", String.join(", ", unlisted));
    }

    public String run(String id) {
        return consolePageContext.go(
                "captures", pendingEpcisEventService.runAgain(id) ? "captures.started" : "captures.gone");
    }

    public String sell(String id) {
        return consolePageContext.go(
                "captures", pendingEpcisEventService.runAsSales(id) ? "captures.started" : "captures.gone");
    }

    public String dismiss(String id) {
        return consolePageContext.go(
                "captures", pendingEpcisEventService.dismiss(id) ? "captures.dismissed" : "captures.gone");
    }

    public String forget(String gln) {
        pendingEpcisEventService.forgetCustomer(gln);
        return consolePageContext.go("captures", "captures.forgotten");
    }
}
