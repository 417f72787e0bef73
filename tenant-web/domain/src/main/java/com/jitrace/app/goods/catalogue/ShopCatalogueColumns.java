package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.outbound.OutboundPolicy;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.ChineseMeasureWord;
import com.jitrace.app.text.LocalisableMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a catalogue's SKUs, units and the addresses of its pictures. A product is whole without them, so a bad value gives a note and no fault. */
final class ShopCatalogueColumns {
    static final String SKU = "sku";
    static final String UNIT = "measure";
    static final String PICTURES = "pictures";
    static final List<ImportField> FIELDS = Stream.of(
                    ImportField.of(SKU, ColumnHeaderDictionary.SKU, ColumnHeaderDictionary.ARTICLE_NUMBER),
                    ImportField.of(UNIT, ColumnHeaderDictionary.MEASURE),
                    ImportField.of(PICTURES, ColumnHeaderDictionary.PICTURES))
            .map(field -> field.firstWith(cell -> !cell.isEmpty()).brokenBy(cell -> false))
            .toList();

    /** An address may have commas itself. */
    private static final Pattern BETWEEN_ADDRESSES = Pattern.compile("(?i)[\\s,;|]{1,10}(?=https?://)");

    private static final Pattern ADDRESS =
            Pattern.compile("(?i)https?://.{1," + OutboundPolicy.ADDRESS_CHARACTERS_MAX + "}");

    private final ImportFileCheck check;
    private final Set<String> skus = new HashSet<>();

    ShopCatalogueColumns(ImportFileCheck check) {
        this.check = check;
    }

    /** "" if the row has none. Shopify guards one that looks like a number with an apostrophe. */
    String sku(FieldRow row) {
        String sku = row.text(SKU).replaceFirst("^'", "");
        if (sku.length() > Product.SKU_CHARACTERS_MAX || ImportTable.isError(sku) || ImportTable.isShortened(sku)) {
            check.note(LocalisableMessage.of("table.sku-bad", row.line(), sku, Product.SKU_CHARACTERS_MAX));
            return "";
        }
        if (!sku.isEmpty() && !skus.add(sku.toLowerCase(Locale.ROOT))) {
            check.note(LocalisableMessage.of("table.sku-twice", row.line(), sku));
        }
        return sku;
    }

    /** "" if the row has none. */
    String unit(FieldRow row) {
        if (ChineseMeasureWord.isValid(row.text(UNIT))) {
            return row.text(UNIT);
        }
        check.noteOnce(LocalisableMessage.of("table.measure-bad", ChineseMeasureWord.CHARACTERS_MAX));
        return "";
    }

    /** None for a product that has pictures, because the brand may have chosen those for comparing. */
    List<String> pictures(FieldRow row, Optional<Product> product) {
        if (row.text(PICTURES).isEmpty()) {
            return List.of();
        }
        if (product.filter(known -> !known.sheet().pictures().isEmpty()).isPresent()) {
            check.note(LocalisableMessage.of("table.pictures-kept"));
            return List.of();
        }
        List<String> named =
                BETWEEN_ADDRESSES.splitAsStream(row.text(PICTURES)).distinct().toList();
        List<String> addresses =
                named.stream().filter(ADDRESS.asMatchPredicate()).toList();
        if (addresses.size() < named.size()) {
            check.noteOnce(LocalisableMessage.of("table.picture-no-address", row.line()));
        }
        if (!addresses.isEmpty()) {
            check.note(LocalisableMessage.of("table.pictures-follow", ProductData.PICTURES_MAX));
        }
        return addresses.stream().limit(ProductData.PICTURES_MAX).toList();
    }
}
