package com.jitrace.app.goods.lot;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Imports the days and attributes of lots. This is the only file that can change a day which a lot has already. */
@ApplicationScoped
public class LotImporter implements Importer {
    public static final String KIND = "lots";
    static final int ROWS_MAX = 500;
    private static final String PRODUCT = "product";
    private static final String LOT = "lot";

    private final LotService lotService;

    @Inject
    LotImporter(LotService lotService) {
        this.lotService = lotService;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, fields()).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return fields();
    }

    private List<ImportField> fields() {
        List<ImportField> fields = new ArrayList<>(List.of(
                ImportField.of(PRODUCT, BilingualText.of("table.field.gtin"), List.of(ColumnHeaderDictionary.GTIN))
                        .exportedAs("table.field.gtin"),
                ImportField.of(LOT, ColumnHeaderDictionary.LOT).required()));
        fields.addAll(LotDateColumns.FIELDS);
        lotService.fields().forEach(set -> set.fields().forEach(field -> fields.add(field.asColumn())));
        return fields;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        if (!check.file().has(PRODUCT)) {
            throw new UnreadableTableException("import.column-missing", "gtin");
        }
        check.askAbout(
                ColumnHeaderDictionary.SERIAL,
                ColumnHeaderDictionary.LOT,
                ColumnHeaderDictionary.EXPIRES,
                ColumnHeaderDictionary.BEST_BEFORE);
        LotDateColumns days = new LotDateColumns(check);
        List<LotService.Typed> rows =
                check.wholeRows().stream().map(row -> typed(row, days)).toList();
        lotService.preview(rows, check::fault).forEach(lot -> describe(lot, check));
        return run -> lotService.store(rows, run);
    }

    private static LotService.Typed typed(FieldRow row, LotDateColumns days) {
        Map<String, String> values = row.values();
        values.keySet().removeAll(Set.of(PRODUCT, LOT));
        values.putAll(days.of(row));
        return new LotService.Typed(row.line(), new LotForm(row.text(PRODUCT), row.text(LOT), values));
    }

    private static void describe(LotService.Checked lot, ImportFileCheck check) {
        LotDates before = lot.known().map(ProductionLot::days).orElse(LotDates.NONE);
        String label = lot.known().map(ProductionLot::label).orElseGet(() -> LotRepository.tidy(lot.label()));
        if (before.expires().isPresent() && !before.expires().equals(lot.days().expires())) {
            check.note(LocalisableMessage.of(
                    "lots.expiry-changes",
                    label,
                    LotDates.text(before.expires()),
                    LotDates.text(lot.days().expires())));
        }
        String product = check.file().cell(lot.line(), PRODUCT);
        check.row(
                lot.line(),
                lot.known().isEmpty(),
                ImportRowChange.of(label + " · "
                                + Gtin.read(product).map(Gtin::value).orElse(product))
                        .withAll(before.texts(), lot.days().texts())
                        .withAll(lot.known().map(ProductionLot::attributes).orElse(Map.of()), lot.attributes()));
    }
}
