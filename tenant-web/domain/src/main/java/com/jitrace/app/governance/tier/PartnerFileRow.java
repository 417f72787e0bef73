package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.YesNoParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One row of a file of partners. */
record PartnerFileRow(int line, PartnerForm form) {
    /** "Number" alone is what files call a count of their rows, so the field has a longer id. */
    private static final String NUMBER = "partner-number";

    private static final ImportField STATE = ImportField.of(
            "partnership", BilingualText.of("column.state"), List.of(ImportField.titled("column.state")));
    private static final Predicate<String> ENDED = ImportField.titled("partnership.ENDED");

    private static final ImportField NAME = ImportField.of(
                    "name",
                    ColumnHeaderDictionary.COMPANY,
                    ColumnHeaderDictionary.NAME,
                    ColumnHeaderDictionary.PARTNER,
                    ColumnHeaderDictionary.DEALER_NAME,
                    ColumnHeaderDictionary.CUSTOMER,
                    ColumnHeaderDictionary.SUPPLIER)
            .required();

    private static final List<ImportField> OF_EVERY_PATRON = List.of(
            NAME,
            ImportField.of("login", ColumnHeaderDictionary.LOGIN),
            ImportField.of("kind", ColumnHeaderDictionary.TYPE, ColumnHeaderDictionary.ROLE),
            ImportField.of("places", ColumnHeaderDictionary.SALES_AREA, ColumnHeaderDictionary.PLACES),
            ImportField.of("days", ColumnHeaderDictionary.DAYS),
            ImportField.of("admits", ColumnHeaderDictionary.ADMITS));

    static final List<ImportField> OF_BRAND = Stream.concat(
                    OF_EVERY_PATRON.stream(),
                    Stream.of(
                            ImportField.of(NUMBER, ColumnHeaderDictionary.PARTNER_NUMBER),
                            ImportField.of("contact", ColumnHeaderDictionary.CONTACT)
                                    .firstWith(cell -> !cell.isEmpty()),
                            ImportField.of("phone", ColumnHeaderDictionary.PHONE)
                                    .firstWith(cell -> !cell.isEmpty()),
                            ImportField.of("address", ColumnHeaderDictionary.ADDRESS)
                                    .firstWith(cell -> !cell.isEmpty()),
                            ImportField.of("salesperson", ColumnHeaderDictionary.SALESPERSON)
                                    .firstWith(cell -> !cell.isEmpty())))
            .toList();

    /** The console's export, which counts each partner's sites, also has the state of its partnership. */
    static List<ImportField> fields(ImportTable table, boolean ofBrand) {
        List<ImportField> fields = new ArrayList<>(ofBrand ? OF_BRAND : OF_EVERY_PATRON);
        if (Stream.of("partners.partner", "nav.sites")
                .allMatch(key -> table.header().stream().anyMatch(ImportField.titled(key)))) {
            fields.replaceAll(field ->
                    field.id().equals(NUMBER) ? field.orCalled(ImportField.titled("table.field." + NUMBER)) : field);
            fields.add(STATE);
        }
        // in a list of dealers, a supplier's number is that of somebody else
        if (table.header().stream().filter(NAME::isCalled).allMatch(ColumnHeaderDictionary.SUPPLIER)) {
            fields.replaceAll(field ->
                    field.id().equals(NUMBER) ? field.orCalled(ColumnHeaderDictionary.SUPPLIER_NUMBER) : field);
        }
        return fields;
    }

    static boolean skipsAsEnded(FieldRow row, ImportFileCheck check) {
        boolean ended = ENDED.test(row.text(STATE.id()));
        if (ended) {
            check.row(row.line(), ImportRowChange.RowEffect.SKIP, () -> ImportRowChange.of(row.text("name")));
        }
        return ended;
    }

    static boolean listsSuppliers(ImportFileCheck check) {
        return ColumnHeaderDictionary.SUPPLIER.test(check.file().header("name"));
    }

    static PartnerFileRow read(FieldRow row, PartnerAdmitter patron, ImportFileCheck check) {
        Optional<Boolean> admits = YesNoParser.read(row.text("admits"));
        if (admits.isEmpty() && !SpellingNormaliser.fold(row.text("admits")).isEmpty()) {
            check.fault(row.fault("admits", "table.yes-or-no", row.text("admits")));
        }
        AuthorisationPreset usualKind =
                listsSuppliers(check) ? AuthorisationPreset.SUPPLIER : AuthorisationPreset.DISTRIBUTOR;
        return new PartnerFileRow(
                row.line(),
                new PartnerForm(
                        row.text("name"),
                        row.text("login").toLowerCase(Locale.ROOT),
                        "",
                        row.text("kind").isEmpty() ? usualKind.name() : row.text("kind"),
                        row.text("places"),
                        row.text("days").isEmpty()
                                ? PartnerForm.USUAL_DAYS
                                : NumberParser.count(row.text("days")).orElse(0),
                        admits.orElse(false),
                        patron.isBrand()
                                ? PartnerDetails.typed(
                                        row.text(NUMBER),
                                        row.text("contact"),
                                        row.text("phone"),
                                        row.text("address"),
                                        row.text("salesperson"))
                                : PartnerDetails.NONE));
    }

    String number() {
        return form.details().number();
    }

    /** The fault of a form, at this row's cell. */
    FieldFault locate(FieldFault fault) {
        String field = fault.field().equals(PartnerDetailsValidator.NUMBER) ? NUMBER : fault.field();
        return new FieldFault(line, field, fault.why(), fault.code(), fault.value(), fault.suggestion());
    }

    ImportRowChange describeAsNew() {
        return ImportRowChange.of(form.name())
                .withAll(Map.of(), texts(form.details()))
                .with("login", form.login())
                .with(
                        "kind",
                        BilingualText.of("tiers.kind."
                                + AuthorisationPreset.named(form.kind()).orElseThrow()))
                .with("places", names(AreaListInput.read(form.places()).codes()))
                .with("days", String.valueOf(form.days()))
                .with("admits", BilingualText.of(form.admitsOthers() ? "table.yes" : "table.no"));
    }

    static ImportRowChange describe(PartnerDirectoryEntry before, PartnerDirectoryEntry after) {
        return ImportRowChange.of(after.name())
                .with("name", before.name(), after.name())
                .withAll(texts(before.details()), texts(after.details()));
    }

    static BilingualText names(Set<String> areas) {
        return BilingualText.by(language -> areas.stream()
                .sorted()
                .map(area -> area.equals("*") ? area : Regions.name(area, language))
                .collect(Collectors.joining("; ")));
    }

    private static Map<String, String> texts(PartnerDetails details) {
        return Map.of(
                NUMBER,
                details.number(),
                "contact",
                details.contact(),
                "phone",
                details.phone(),
                "address",
                details.address(),
                "salesperson",
                details.salesperson());
    }
}
