package com.jitrace.app.web.console.receiving;

import com.jitrace.app.supply.receiving.PartsAwaitingRecordsService;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The parts that wait at a gate for their records. */
@Named
@RequestScoped
public class PartsAwaitingRecordsList {
    private final PartsAwaitingRecordsService partsAwaitingRecordsService;
    private final ReceivingGateService receivingGateService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<PartsAwaitingRecordsService.UnrecordedPart> rows;
    private @Nullable Map<String, String> gateNames;

    @Inject
    PartsAwaitingRecordsList(
            PartsAwaitingRecordsService partsAwaitingRecordsService,
            ReceivingGateService receivingGateService,
            ConsolePageContext consolePageContext) {
        this.partsAwaitingRecordsService = partsAwaitingRecordsService;
        this.receivingGateService = receivingGateService;
        this.consolePageContext = consolePageContext;
    }

    public List<PartsAwaitingRecordsService.UnrecordedPart> rows() {
        if (rows == null) {
            rows = partsAwaitingRecordsService.list();
        }
        return rows;
    }

    /** "" for a gate that was closed. */
    public String gate(PartsAwaitingRecordsService.UnrecordedPart part) {
        if (gateNames == null) {
            gateNames = receivingGateService.all().stream()
                    .collect(Collectors.toMap(
                            view -> view.gate().id(), view -> view.gate().name()));
        }
        return gateNames.getOrDefault(part.gateId(), "");
    }

    public @Nullable String forget(String id) {
        return partsAwaitingRecordsService.remove(id)
                ? consolePageContext.go("aside", "receiving.unrecorded-removed")
                : consolePageContext.refuse(consolePageContext.say("receiving.not-lying"));
    }
}
