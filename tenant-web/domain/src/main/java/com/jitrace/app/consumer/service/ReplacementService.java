package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.RevealingCodes;
import com.jitrace.app.goods.outcome.RolledBack;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.assembly.PartSwap;
import com.jitrace.app.supply.assembly.SwappingParts;
import com.jitrace.app.supply.receiving.InspectingSpares;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Replaces a part of an item whose service book is open, or a part inside one of its bought parts. */
@ApplicationScoped
class ReplacementService {
    private final UnitOfWork unitOfWork;
    private final ReplacementRecorder recorder;
    private final InnerPartFinder innerParts;
    private final SwappingParts swapping;
    private final InspectingSpares spares;
    private final RevealingCodes revealing;

    @Inject
    ReplacementService(
            UnitOfWork unitOfWork,
            ReplacementRecorder recorder,
            InnerPartFinder innerParts,
            SwappingParts swapping,
            InspectingSpares spares,
            RevealingCodes revealing) {
        this.unitOfWork = unitOfWork;
        this.recorder = recorder;
        this.innerParts = innerParts;
        this.swapping = swapping;
        this.spares = spares;
        this.revealing = revealing;
    }

    SwappingParts.Outcome replace(WritingServiceBooks.OpenBook book, String oldPart, String newPart) {
        Optional<IssuedItem> out = own(book, oldPart);
        Optional<IssuedItem> in = own(book, newPart);
        Optional<InnerPartFinder.InnerPart> inner =
                out.isPresent() ? Optional.empty() : innerParts.find(book.item(), oldPart);
        try {
            if (inner.isPresent()) {
                return replaceInner(book, inner.get(), newPart, in);
            } else if (out.isEmpty() || in.isEmpty()) {
                return new SwappingParts.NotSwapped("", out.isEmpty() ? "repair.old-unknown" : "repair.new-unknown");
            }
            ServiceEntry entry = recorder.entry(book, out.get(), in.get());
            return swap(
                    book,
                    entry,
                    new PartSwap(book.item().issued(), out.get(), in.get(), book.party(), false),
                    new ServicePartRepository.ServicePart(
                            entry.id(), book.item().id(), name(in.get()), "", "", "", ""));
        } catch (RolledBack e) {
            return new SwappingParts.NotSwapped(e.refusals());
        }
    }

    private Optional<IssuedItem> own(WritingServiceBooks.OpenBook book, String scanned) {
        return innerParts
                .read(unitOfWork.user().organisation(), scanned)
                .map(InnerPartFinder.LabelledPart::item)
                .filter(part -> part.brand().equals(book.item().issued().brand()));
    }

    /** Only the bought part's maker can change what the chain has inside it. A spare of the brand is built into the item, so that its warnings reach that. */
    private SwappingParts.Outcome replaceInner(
            WritingServiceBooks.OpenBook book,
            InnerPartFinder.InnerPart old,
            String newPart,
            Optional<IssuedItem> own) {
        Optional<InnerPartFinder.LabelledPart> found =
                own.map(innerParts::labelled).or(() -> innerParts.read(old.maker(), newPart));
        if (found.isEmpty() || !found.get().gtin().equals(old.part().gtin())) {
            return new SwappingParts.NotSwapped("", found.isEmpty() ? "repair.new-unread" : "repair.other-part");
        }
        InnerPartFinder.LabelledPart spare = found.get();
        OwnableItem item = book.item();
        IssuedItem bought = revealing
                .item(item.issued().brand(), old.bought().batch(), old.bought().index())
                .orElseThrow();
        ServiceEntry entry = recorder.entry(book, bought, old.part(), spare);
        ServicePartRepository.ServicePart stored = new ServicePartRepository.ServicePart(
                entry.id(),
                item.id(),
                own.map(ReplacementService::name).orElse(""),
                old.bought().toString(),
                spare.gtin(),
                old.part().hash(),
                spare.hash());
        if (own.isPresent()) {
            SwappingParts.Outcome outcome =
                    swap(book, entry, new PartSwap(item.issued(), bought, own.get(), book.party(), true), stored);
            return outcome instanceof SwappingParts.Swapped swapped
                    ? new SwappingParts.SwappedInside(true, swapped.recall(), swapped.findings())
                    : outcome;
        }
        return fault(book, entry)
                .or(() -> Optional.of(new SwappingParts.NotSwapped("", "repair.new-unusable"))
                        .filter(any -> !innerParts.isUsable(spare.item())))
                .orElseGet(() -> unitOfWork.inDatabaseOf(item.issued().brand(), () -> {
                    recorder.store(item, entry, 0, stored);
                    return new SwappingParts.SwappedInside(
                            false,
                            item.verdict().recall().isPresent()
                                    ? PartSwap.RecallAfterSwap.REMAINS
                                    : PartSwap.RecallAfterSwap.NONE,
                            List.of());
                }));
    }

    private SwappingParts.Outcome swap(
            WritingServiceBooks.OpenBook book,
            ServiceEntry entry,
            PartSwap swap,
            ServicePartRepository.ServicePart stored) {
        return fault(book, entry)
                .orElseGet(() -> swapping.swap(
                        swap,
                        spares.refusal(swap.newPart()),
                        swapped -> recorder.store(book.item(), entry, swapped.submission(), stored)));
    }

    private static Optional<SwappingParts.Outcome> fault(WritingServiceBooks.OpenBook book, ServiceEntry entry) {
        return WritingServiceBooks.fault(book.item(), entry)
                .map(fault -> new SwappingParts.NotSwapped("", fault.textKey()));
    }

    private static String name(IssuedItem part) {
        return part.ref() + "/" + part.index();
    }
}
