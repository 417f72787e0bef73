package com.jitrace.app.web.console.receiving;

import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Lists all decisions of the open or closed gate in the address. */
@Named
@RequestScoped
public class GateHistoryBean {
    private final DecidedScanQueries decidedScanQueries;
    private final ReceivingGateService receivingGateService;
    private final GateScanPage gateScanPage;
    private final PageAddress pageAddress;

    @Inject
    GateHistoryBean(
            DecidedScanQueries decidedScanQueries,
            ReceivingGateService receivingGateService,
            GateScanPage gateScanPage,
            PageAddress pageAddress) {
        this.decidedScanQueries = decidedScanQueries;
        this.receivingGateService = receivingGateService;
        this.gateScanPage = gateScanPage;
        this.pageAddress = pageAddress;
    }

    public record Row(GateScanPage.Row decision, long at, String values, String by) {}

    /** The gate's name, or "" if the address names none. */
    public String name() {
        String gate = pageAddress.text("gate");
        return gate.isEmpty()
                ? ""
                : receivingGateService.withClosed().stream()
                        .map(ReceivingGateService.View::gate)
                        .filter(one -> one.id().equals(gate))
                        .map(ReceivingGate::name)
                        .findFirst()
                        .orElse("");
    }

    public DatabasePagedListSource<Row> rows() {
        return query -> decidedScanQueries
                .page(pageAddress.text("gate"), query)
                .map(view -> new Row(
                        gateScanPage.row(view),
                        view.scan().decidedAt(),
                        String.join("; ", view.scan().measuredValues()),
                        view.scan().decidedByName()));
    }
}
