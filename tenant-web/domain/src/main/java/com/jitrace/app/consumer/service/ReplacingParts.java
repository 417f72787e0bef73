package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.assembly.PartSwap;
import com.jitrace.app.supply.assembly.SwappingParts;
import com.jitrace.app.supply.receiving.InspectingSpares;
import com.jitrace.app.sync.chainstatus.ChainRules;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand or its workshop replace a part of a sold item, which stays sold. The service book gets the parts' numbers, because anyone with the item's code can read it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ReplacingParts {

    private final UnitOfWork unitOfWork;
    private final WritingServiceBooks books;
    private final CodeLookup codeLookup;
    private final SwappingParts swapping;
    private final ChainRules rules;
    private final InspectingSpares spares;

    @Inject
    ReplacingParts(
            UnitOfWork unitOfWork,
            WritingServiceBooks books,
            CodeLookup codeLookup,
            SwappingParts swapping,
            ChainRules rules,
            InspectingSpares spares) {
        this.spares = spares;
        this.unitOfWork = unitOfWork;
        this.books = books;
        this.codeLookup = codeLookup;
        this.swapping = swapping;
        this.rules = rules;
    }

    /** Takes three scanned or typed codes. */
    public SwappingParts.Outcome replace(String scanned, String oldPart, String newPart) {
        Optional<WritingServiceBooks.OpenBook> book = books.open(scanned);
        if (book.isEmpty() || !rules.haveBrandPowers()) {
            return new SwappingParts.NotSwapped(
                    "", book.isEmpty() ? CareRefusal.NOT_A_WORKSHOP.textKey() : ChainRules.TOO_OLD);
        }
        OwnableItem item = book.get().item();
        Optional<IssuedItem> out = part(item, oldPart);
        Optional<IssuedItem> in = part(item, newPart);
        if (out.isEmpty() || in.isEmpty()) {
            return new SwappingParts.NotSwapped("", out.isEmpty() ? "repair.old-unknown" : "repair.new-unknown");
        }
        PartSwap swap =
                new PartSwap(item.issued(), out.get(), in.get(), book.get().party());
        ServiceEntry entry = entry(swap);
        return WritingServiceBooks.fault(item, entry)
                .<SwappingParts.Outcome>map(fault -> new SwappingParts.NotSwapped("", fault.textKey()))
                .orElseGet(() -> withLabels(swapping.swap(
                        swap,
                        spares.refusal(swap.newPart()),
                        (session, swapped) -> books.insert(session, item, entry, swapped.submission()))));
    }

    private SwappingParts.Outcome withLabels(SwappingParts.Outcome outcome) {
        return outcome instanceof SwappingParts.NotSwapped not
                ? new SwappingParts.NotSwapped(not.refusals().stream()
                        .map(refusal -> Code.read(refusal.subject())
                                .map(codeLookup::label)
                                .map(refusal::withSubject)
                                .orElse(refusal))
                        .toList())
                : outcome;
    }

    private Optional<IssuedItem> part(OwnableItem item, String scanned) {
        return codeLookup
                .read(unitOfWork.user().organisation(), scanned)
                .flatMap(codeLookup::locate)
                .filter(part -> part.brand().equals(item.issued().brand()));
    }

    private ServiceEntry entry(PartSwap swap) {
        String name = unitOfWork
                .inDatabaseOf(
                        swap.item().brand(),
                        session ->
                                Catalogue.names(session, List.of(swap.newPart().productId())))
                .getFirst();
        return new ServiceEntry(
                unitOfWork.newId(),
                ServiceEntry.ServiceKind.REPAIR,
                TimeZones.day(unitOfWork.now(), ""),
                name + ": " + number(swap.oldPart()) + " → " + number(swap.newPart()),
                swap.holder(),
                books.workshopName(swap.item().brand(), swap.holder()),
                false);
    }

    private static String number(IssuedItem part) {
        return part.ref() + " #" + (part.index() + 1);
    }
}
