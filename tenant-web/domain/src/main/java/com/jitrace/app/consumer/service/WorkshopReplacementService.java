package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.assembly.PartSwap;
import com.jitrace.app.supply.assembly.PartSwapRecorder;
import com.jitrace.app.supply.receiving.SparePartInspector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Replaces a part of an item whose service book is open, or a part inside one of its bought parts. */
@ApplicationScoped
class WorkshopReplacementService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartReplacementEntryWriter partReplacementEntryWriter;
    private final InnerPartFinder innerParts;
    private final PartSwapRecorder partSwapRecorder;
    private final SparePartInspector sparePartInspector;
    private final ItemCodeAccessService itemCodeAccessService;

    @Inject
    WorkshopReplacementService(
            UnitOfWork unitOfWork,
            Databases databases,
            PartReplacementEntryWriter partReplacementEntryWriter,
            InnerPartFinder innerParts,
            PartSwapRecorder partSwapRecorder,
            SparePartInspector sparePartInspector,
            ItemCodeAccessService itemCodeAccessService) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partReplacementEntryWriter = partReplacementEntryWriter;
        this.innerParts = innerParts;
        this.partSwapRecorder = partSwapRecorder;
        this.sparePartInspector = sparePartInspector;
        this.itemCodeAccessService = itemCodeAccessService;
    }

    PartSwapRecorder.Outcome replace(ServiceBookService.OpenBook book, String oldPart, String newPart) {
        Optional<IssuedItem> out =
                own(book, oldPart).or(() -> innerParts.findBuiltIn(book.item().issued(), oldPart));
        Optional<IssuedItem> in = own(book, newPart);
        Optional<InnerPartFinder.InnerPart> inner =
                out.isPresent() ? Optional.empty() : innerParts.find(book.item(), oldPart);
        try {
            if (inner.isPresent()) {
                return replaceInner(book, inner.get(), newPart, in);
            } else if (out.isEmpty() || in.isEmpty()) {
                return new PartSwapRecorder.NotSwapped("", out.isEmpty() ? "repair.old-unknown" : "repair.new-unknown");
            }
            ItemServiceBookEntry entry = partReplacementEntryWriter.entry(book, out.get(), in.get());
            return swap(
                    book,
                    entry,
                    new PartSwap(book.item().issued(), out.get(), in.get(), book.party(), false),
                    new ReplacementPartRepository.ServicePart(
                            entry.id(), book.item().id(), name(in.get()), "", "", "", ""));
        } catch (RefusalRollbackException e) {
            return new PartSwapRecorder.NotSwapped(e.refusals());
        }
    }

    private Optional<IssuedItem> own(ServiceBookService.OpenBook book, String scanned) {
        return innerParts
                .read(unitOfWork.user().organisation(), scanned)
                .map(InnerPartFinder.LabelledPart::item)
                .filter(part -> part.brand().equals(book.item().issued().brand()));
    }

    /** Only the bought part's maker can change what the chain has inside it. A spare of the brand is built into the item, so that its warnings reach that. */
    private PartSwapRecorder.Outcome replaceInner(
            ServiceBookService.OpenBook book, InnerPartFinder.InnerPart old, String newPart, Optional<IssuedItem> own) {
        Optional<InnerPartFinder.LabelledPart> found =
                own.map(innerParts::labelled).or(() -> innerParts.read(old.maker(), newPart));
        if (found.isEmpty() || !found.get().gtin().equals(old.part().gtin())) {
            return new PartSwapRecorder.NotSwapped("", found.isEmpty() ? "repair.new-unread" : "repair.other-part");
        }
        InnerPartFinder.LabelledPart spare = found.get();
        OwnableItem item = book.item();
        IssuedItem bought = itemCodeAccessService
                .item(
                        item.issued().brand(),
                        new BatchRef(old.bought().batch()),
                        old.bought().index())
                .orElseThrow();
        ItemServiceBookEntry entry = partReplacementEntryWriter.entry(book, bought, old.part(), spare);
        ReplacementPartRepository.ServicePart stored = new ReplacementPartRepository.ServicePart(
                entry.id(),
                item.id(),
                own.map(WorkshopReplacementService::name).orElse(""),
                old.bought().toString(),
                spare.gtin(),
                old.part().hash(),
                spare.hash());
        if (own.isPresent()) {
            PartSwapRecorder.Outcome outcome =
                    swap(book, entry, new PartSwap(item.issued(), bought, own.get(), book.party(), true), stored);
            return outcome instanceof PartSwapRecorder.Swapped swapped
                    ? new PartSwapRecorder.SwappedInside(true, swapped.recall(), swapped.findings())
                    : outcome;
        }
        return fault(book, entry)
                .or(() -> Optional.of(new PartSwapRecorder.NotSwapped("", "repair.new-unusable"))
                        .filter(any -> !innerParts.isUsable(spare.item())))
                .orElseGet(() -> databases.inTransaction(item.issued().brand(), () -> {
                    partReplacementEntryWriter.store(item, entry, 0, stored);
                    return new PartSwapRecorder.SwappedInside(
                            false,
                            item.verdict().recall().isPresent()
                                    ? PartSwap.RecallAfterSwap.REMAINS
                                    : PartSwap.RecallAfterSwap.NONE,
                            List.of());
                }));
    }

    private PartSwapRecorder.Outcome swap(
            ServiceBookService.OpenBook book,
            ItemServiceBookEntry entry,
            PartSwap swap,
            ReplacementPartRepository.ServicePart stored) {
        return fault(book, entry)
                .orElseGet(() -> partSwapRecorder.swap(
                        swap,
                        sparePartInspector.refusal(swap.newPart()),
                        swapped -> partReplacementEntryWriter.store(book.item(), entry, swapped.submission(), stored)));
    }

    private static Optional<PartSwapRecorder.Outcome> fault(
            ServiceBookService.OpenBook book, ItemServiceBookEntry entry) {
        return ServiceBookService.fault(book.item(), entry)
                .map(fault -> new PartSwapRecorder.NotSwapped("", fault.textKey()));
    }

    private static String name(IssuedItem part) {
        return part.ref() + "/" + part.index();
    }
}
