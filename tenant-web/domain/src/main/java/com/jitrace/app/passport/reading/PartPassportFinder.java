package com.jitrace.app.passport.reading;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.supply.assembly.PublicPartQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the passports of the parts that a brand shows on an item's page. Call it outside a transaction. */
@ApplicationScoped
public class PartPassportFinder {
    /** Of each part number. */
    private static final int PARTS_MAX = 4;

    private final Databases databases;
    private final ItemCodeAccessService itemCodeAccessService;
    private final CodeLookup codeLookup;
    private final ProductCatalogue productCatalogue;
    private final PublicPassportService publicPassportService;
    private final PublicPartQueries publicPartQueries;

    @Inject
    PartPassportFinder(
            Databases databases,
            ItemCodeAccessService itemCodeAccessService,
            CodeLookup codeLookup,
            ProductCatalogue productCatalogue,
            PublicPassportService publicPassportService,
            PublicPartQueries publicPartQueries) {
        this.databases = databases;
        this.itemCodeAccessService = itemCodeAccessService;
        this.codeLookup = codeLookup;
        this.productCatalogue = productCatalogue;
        this.publicPassportService = publicPassportService;
        this.publicPartQueries = publicPartQueries;
    }

    /** The paths of their pages, by the name of the part number. */
    public Map<String, List<String>> of(IssuedItem item) {
        Map<String, List<String>> pages = new HashMap<>();
        databases
                .readOnly(
                        item.brand(),
                        () -> publicPartQueries.withCodes(item.productId(), item.ref(), item.index(), PARTS_MAX))
                .forEach(name -> itemCodeAccessService
                        .item(item.brand(), new BatchRef(name.batch()), name.index())
                        .ifPresent(part -> pageOf(part)
                                .ifPresent(page -> pages.merge(
                                        productCatalogue
                                                .find(item.brand(), part.productId())
                                                .orElseThrow()
                                                .name(),
                                        List.of(page),
                                        (known, next) -> Stream.concat(known.stream(), next.stream())
                                                .distinct()
                                                .toList()))));
        return pages;
    }

    /** A link has no code but the one on the part's label, so a part with another serial leads to its model. */
    private Optional<String> pageOf(IssuedItem part) {
        Optional<PrintedSerial> serial = databases.readOnly(part.brand(), () -> codeLookup.serial(part));
        if (serial.isEmpty()) {
            return publicPassportService.pageOf(part);
        }
        return Code.read(serial.get().text())
                .flatMap(codeLookup::locate)
                .flatMap(publicPassportService::pageOf)
                .or(() -> Stream.of(serial.get().gtin(), part.gtin().value())
                        .filter(gtin -> publicPassportService.read(gtin, PublicPassportService.NEWEST, "")
                                instanceof PassportReadResult.Shown)
                        .findFirst()
                        .map(gtin -> new ProductIdentifier(gtin, "", "").page()));
    }
}
