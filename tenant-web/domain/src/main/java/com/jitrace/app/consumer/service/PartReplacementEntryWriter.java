package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RefusalRollbackException;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.source.PartSourceReader;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the service entries of replaced parts. Anyone with the item's code can read them, so they have no whole label and no partner's name. */
@ApplicationScoped
public class PartReplacementEntryWriter {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ServiceBookService serviceBookService;
    private final PartSourceReader sources;
    private final ReplacementPartRepository replacementPartRepository;
    private final ProductCatalogue productCatalogue;

    @Inject
    PartReplacementEntryWriter(
            UnitOfWork unitOfWork,
            Databases databases,
            ServiceBookService serviceBookService,
            PartSourceReader sources,
            ReplacementPartRepository replacementPartRepository,
            ProductCatalogue productCatalogue) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.serviceBookService = serviceBookService;
        this.sources = sources;
        this.replacementPartRepository = replacementPartRepository;
        this.productCatalogue = productCatalogue;
    }

    /** Call it outside transactions, like the next. */
    ItemServiceBookEntry entry(ServiceBookService.OpenBook book, IssuedItem oldPart, IssuedItem newPart) {
        return entry(
                book, productName(newPart.brand(), newPart.productId()) + ": " + name(oldPart) + " → " + name(newPart));
    }

    ItemServiceBookEntry entry(
            ServiceBookService.OpenBook book,
            IssuedItem bought,
            InnerPartFinder.LabelledPart oldPart,
            InnerPartFinder.LabelledPart newPart) {
        return entry(
                book,
                productName(bought.brand(), bought.productId()) + " " + name(bought) + " › "
                        + productName(newPart.item().brand(), newPart.item().productId()) + ": " + oldPart.shortLabel()
                        + " → " + newPart.shortLabel());
    }

    private ItemServiceBookEntry entry(ServiceBookService.OpenBook book, String words) {
        return new ItemServiceBookEntry(
                unitOfWork.newId(),
                ItemServiceBookEntry.ServiceKind.REPAIR,
                TimeZones.day(unitOfWork.now(), ""),
                words.substring(0, Math.min(words.length(), ServiceBookService.WORDS_CHARACTERS_MAX)),
                book.party(),
                serviceBookService.workshopName(book.item().issued().brand(), book.party()),
                false);
    }

    private String productName(OrganisationId brand, ProductId product) {
        return productCatalogue.find(brand, product).map(Product::name).orElse("");
    }

    /** The brand's own labels have the item's number. */
    private String name(IssuedItem part) {
        return sources.find(part)
                .map(source -> source.shortLabel() + (source.isBought() ? " (" + source.maker() + ")" : ""))
                .orElse(part.ref() + " #" + (part.index() + 1));
    }

    /** In a transaction on the brand's database; throws {@link RefusalRollbackException} if the new label of an inner part was put in before. */
    void store(
            OwnableItem item, ItemServiceBookEntry entry, long submission, ReplacementPartRepository.ServicePart part) {
        if (!part.newLabel().isEmpty() && replacementPartRepository.wasPutIn(part.newLabel())) {
            throw new RefusalRollbackException(List.of(new MovementRefusal("", "repair.new-used")));
        }
        serviceBookService.insert(item, entry, submission);
        replacementPartRepository.add(part);
    }

    /** The sources of the parts that were put in, by entry; only the brand's own staff get any. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Map<String, PartSource> sourcesOfNewParts(ServiceBookService.OpenBook book) {
        Map<String, PartSource> byEntry = new HashMap<>();
        for (ReplacementPartRepository.ServicePart part : databases.readOnly(
                book.item().issued().brand(),
                () -> replacementPartRepository.ofItem(book.item().id()))) {
            ItemNumberRange.read(part.newItem())
                    .ifPresent(item -> sources.read(item.ref(), new IndexSpan(item.first(), item.last()))
                            .forEach(source -> byEntry.put(part.entryId(), source)));
        }
        return byEntry;
    }
}
