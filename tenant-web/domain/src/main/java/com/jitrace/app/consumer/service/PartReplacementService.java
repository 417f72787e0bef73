package com.jitrace.app.consumer.service;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.PartSwapRecorder;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Lets a brand or its workshop replace a part of a sold item, which stays sold. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class PartReplacementService {

    private final ServiceBookService serviceBookService;
    private final CodeLookup codeLookup;
    private final WorkshopReplacementService workshopReplacementService;
    private final ChainRulesVersion rules;

    @Inject
    PartReplacementService(
            ServiceBookService serviceBookService,
            CodeLookup codeLookup,
            WorkshopReplacementService workshopReplacementService,
            ChainRulesVersion rules) {
        this.serviceBookService = serviceBookService;
        this.codeLookup = codeLookup;
        this.workshopReplacementService = workshopReplacementService;
        this.rules = rules;
    }

    /** Takes three scanned or typed codes. */
    public PartSwapRecorder.Outcome replace(String scanned, String oldPart, String newPart) {
        Optional<ServiceBookService.OpenBook> book = serviceBookService.open(scanned);
        if (book.isEmpty() || !rules.haveBrandPowers()) {
            return new PartSwapRecorder.NotSwapped(
                    "", book.isEmpty() ? AfterSalesRefusal.NOT_A_WORKSHOP.textKey() : ChainRulesVersion.TOO_OLD);
        }
        return withLabels(workshopReplacementService.replace(book.get(), oldPart, newPart));
    }

    private PartSwapRecorder.Outcome withLabels(PartSwapRecorder.Outcome outcome) {
        return outcome instanceof PartSwapRecorder.NotSwapped not
                ? new PartSwapRecorder.NotSwapped(not.refusals().stream()
                        .map(refusal -> Code.read(refusal.subject())
                                .map(codeLookup::label)
                                .map(refusal::withSubject)
                                .orElse(refusal))
                        .toList())
                : outcome;
    }
}
