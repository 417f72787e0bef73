package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TypedAreas;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerEntry;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.Table;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.WrittenNumber;
import com.jitrace.app.text.WrittenYesNo;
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

    private static final FileField STATE =
            FileField.of("partnership", BilingualText.of("column.state"), List.of(FileField.titled("column.state")));
    private static final Predicate<String> ENDED = FileField.titled("partnership.ENDED");

    static final List<FileField> OF_EVERY_PATRON = List.of(
            FileField.of(
                            "name",
                            ColumnHeader.COMPANY,
                            ColumnHeader.NAME,
                            ColumnHeader.PARTNER,
                            ColumnHeader.DEALER_NAME,
                            ColumnHeader.CUSTOMER)
                    .required(),
            FileField.of("login", ColumnHeader.LOGIN),
            FileField.of("kind", ColumnHeader.TYPE, ColumnHeader.ROLE),
            FileField.of("places", ColumnHeader.SALES_AREA, ColumnHeader.PLACES),
            FileField.of("days", ColumnHeader.DAYS),
            FileField.of("admits", ColumnHeader.ADMITS));

    static final List<FileField> OF_BRAND = Stream.concat(
                    OF_EVERY_PATRON.stream(),
                    Stream.of(
                            FileField.of(NUMBER, ColumnHeader.PARTNER_NUMBER),
                            FileField.of("contact", ColumnHeader.CONTACT).firstWith(cell -> !cell.isEmpty()),
                            FileField.of("phone", ColumnHeader.PHONE).firstWith(cell -> !cell.isEmpty()),
                            FileField.of("address", ColumnHeader.ADDRESS).firstWith(cell -> !cell.isEmpty()),
                            FileField.of("salesperson", ColumnHeader.SALESPERSON)
                                    .firstWith(cell -> !cell.isEmpty())))
            .toList();

    /** The console's export, which counts each partner's sites, also has the state of its partnership. */
    static List<FileField> fields(Table table, boolean ofBrand) {
        List<FileField> fields = new ArrayList<>(ofBrand ? OF_BRAND : OF_EVERY_PATRON);
        if (Stream.of("partners.partner", "nav.sites")
                .allMatch(key -> table.header().stream().anyMatch(FileField.titled(key)))) {
            fields.replaceAll(field ->
                    field.id().equals(NUMBER) ? field.orCalled(FileField.titled("table.field." + NUMBER)) : field);
            fields.add(STATE);
        }
        return fields;
    }

    static boolean skipsAsEnded(FieldRow row, FileCheck check) {
        boolean ended = ENDED.test(row.text(STATE.id()));
        if (ended) {
            check.row(row.line(), RowChange.RowEffect.SKIP, () -> RowChange.of(row.text("name")));
        }
        return ended;
    }

    static PartnerFileRow read(FieldRow row, AdmittingParty patron, FileCheck check) {
        Optional<Boolean> admits = WrittenYesNo.read(row.text("admits"));
        if (admits.isEmpty() && !SpellingNormaliser.fold(row.text("admits")).isEmpty()) {
            check.fault(row.fault("admits", "table.yes-or-no", row.text("admits")));
        }
        return new PartnerFileRow(
                row.line(),
                new PartnerForm(
                        row.text("name"),
                        row.text("login").toLowerCase(Locale.ROOT),
                        "",
                        row.text("kind").isEmpty() ? AuthorisationPreset.DISTRIBUTOR.name() : row.text("kind"),
                        row.text("places"),
                        row.text("days").isEmpty()
                                ? PartnerForm.USUAL_DAYS
                                : WrittenNumber.count(row.text("days")).orElse(0),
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
        String field = fault.field().equals(PartnerEntryValidator.NUMBER) ? NUMBER : fault.field();
        return new FieldFault(line, field, fault.why(), fault.code(), fault.value(), fault.suggestion());
    }

    RowChange describeAsNew() {
        return RowChange.of(form.name())
                .withAll(Map.of(), texts(form.details()))
                .with("login", form.login())
                .with(
                        "kind",
                        BilingualText.of("tiers.kind."
                                + AuthorisationPreset.named(form.kind()).orElseThrow()))
                .with("places", names(TypedAreas.read(form.places()).codes()))
                .with("days", String.valueOf(form.days()))
                .with("admits", BilingualText.of(form.admitsOthers() ? "table.yes" : "table.no"));
    }

    static RowChange describe(PartnerEntry before, PartnerEntry after) {
        return RowChange.of(after.name())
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
