package com.jitrace.app.passport.format;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.YesNoParser;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes of passports as a table. A JSON document becomes a table of one row. */
public final class PassportImportFile {
    /** The key of the note about a place in a document whose value has no field. */
    public static final String UNUSED = "passports.unused";

    static final int ROWS_MAX = 100_000;
    private static final int DOCUMENT_BYTES_MAX = 2 << 20;

    // the ids of a pack's fields have no dot
    private static final String GTIN = "passport.gtin";
    private static final String LOT = "passport.lot";
    private static final String CODE = "passport.code";
    private static final String SUBJECT = "passport.subject";
    private static final String ARCHIVED = "passport.archived";
    private static final Set<String> OWN_FIELDS = Set.of(GTIN, LOT, CODE, SUBJECT, ARCHIVED);
    /** These headers name the subject even if a pack has a field of that name. */
    private static final Set<String> RESERVED =
            Set.of("gtin", "ean", "条码", "lot", "batch", "批号", "code", "link", "防伪码");

    private PassportImportFile() {}

    public static boolean isDocument(byte[] bytes) {
        return PassportDocumentReader.isJson(bytes);
    }

    /** @param subject replaces that of a document; or "" */
    public static ImportTable read(DeclaredPassport declared, byte[] bytes, String codePage, String subject)
            throws UnreadableTableException {
        if (!isDocument(bytes)) {
            return ImportTableLimits.of(ROWS_MAX, fields(declared)).read(bytes, codePage);
        }
        if (bytes.length > DOCUMENT_BYTES_MAX) {
            throw new UnreadableTableException("table.too-large", DOCUMENT_BYTES_MAX >> 20, 1);
        }
        return PassportDocumentReader.read(declared.type(), bytes, subject);
    }

    static ImportTable ofDocument(PassportChange change, List<String> unused) {
        Map<String, String> cells = new LinkedHashMap<>(Map.of(SUBJECT, change.subject()));
        new TreeMap<>(change.values()).forEach((id, value) -> cells.put(headerOf(id), value));
        change.archived().ifPresent(archived -> cells.put(ARCHIVED, archived.toString()));
        return new ImportTable(
                List.copyOf(cells.keySet()),
                List.of(List.copyOf(cells.values())),
                List.of(2),
                unused.stream()
                        .map(place -> LocalisableMessage.of(UNUSED, place))
                        .toList());
    }

    private static String headerOf(String id) {
        return RESERVED.contains(SpellingNormaliser.fold(id)) ? "field." + id : id;
    }

    /** The first row of a table with all fields. */
    public static String template(DeclaredPassport declared) {
        return declared.type().fields().stream()
                .map(field -> headerOf(field.id()))
                .collect(Collectors.joining(",", "gtin,lot,code,", "\r\n"));
    }

    public static List<ImportField> fields(DeclaredPassport declared) {
        Map<String, String> ids = new HashMap<>();
        for (Language language : Language.CONSOLE) {
            declared.type()
                    .fields()
                    .forEach(field -> ids.put(
                            SpellingNormaliser.fold(declared.worded(field).label(language.locale())), field.id()));
        }
        declared.type().fields().forEach(field -> ids.put(SpellingNormaliser.fold(headerOf(field.id())), field.id()));
        ids.keySet().removeAll(RESERVED);
        Map<String, String> idsByHeader = new HashMap<>();
        UnaryOperator<String> idOf = header ->
                idsByHeader.computeIfAbsent(header, one -> ids.getOrDefault(SpellingNormaliser.fold(one), ""));
        return Stream.concat(
                        declared.type().fields().stream()
                                .map(field -> ImportField.of(
                                        field.id(),
                                        BilingualText.by(language ->
                                                declared.worded(field).label(language.locale())),
                                        List.of(header -> idOf.apply(header).equals(field.id())))),
                        Stream.of(
                                ImportField.of(
                                                GTIN,
                                                BilingualText.of("table.field.gtin"),
                                                List.of(ColumnHeaderDictionary.GTIN))
                                        .exportedAs("table.field.gtin"),
                                ImportField.of(
                                        LOT, BilingualText.of("table.field.lot"), List.of(ColumnHeaderDictionary.LOT)),
                                ImportField.of(
                                        CODE,
                                        BilingualText.of("table.field.code"),
                                        List.of(
                                                ColumnHeaderDictionary.CODE,
                                                ImportField.spelled("link").or(ImportField.spelled("digital link")),
                                                ColumnHeaderDictionary.SERIAL,
                                                ColumnHeaderDictionary.OTHER_CODE)),
                                ImportField.of(
                                        SUBJECT, BilingualText.of("table.field.subject"), List.of(SUBJECT::equals)),
                                ImportField.of(
                                        ARCHIVED, BilingualText.of("table.field.archived"), List.of(ARCHIVED::equals))))
                .toList();
    }

    public static boolean hasValues(MappedTable file) {
        return !OWN_FIELDS.containsAll(file.columns().keySet());
    }

    public static boolean hasCodes(MappedTable file) {
        return file.has(CODE) || file.has(PassportVersionRepository.SERIAL_FIELD);
    }

    /** Whether only the passport's own field for a serial says which item the row is about. */
    public static boolean isNamedBySerial(FieldRow row, String otherwise) {
        return (row.text(CODE) + row.text(SUBJECT) + otherwise).isEmpty()
                && !row.text(PassportVersionRepository.SERIAL_FIELD).isEmpty();
    }

    /** @param otherwise for a row that names nothing */
    public static String subjectOf(FieldRow row, String otherwise) {
        String code = row.text(isNamedBySerial(row, otherwise) ? PassportVersionRepository.SERIAL_FIELD : CODE);
        if ((row.text(GTIN) + row.text(LOT) + code).isEmpty()) {
            return row.text(SUBJECT).isEmpty() ? otherwise : row.text(SUBJECT);
        }
        return subjectOf(row.text(GTIN), row.text(LOT), code);
    }

    /** What is no code counts as a serial. Cells that name nothing stay readable for the refusal, and cannot be taken for another subject. */
    public static String subjectOf(String gtin, String lot, String code) {
        if (!code.isEmpty() && ScannedLabelText.code(code).isEmpty()) {
            return (gtin.isEmpty()
                            ? ""
                            : "(01)" + Gtin.read(gtin).map(Gtin::value).orElse(gtin)) + "(21)" + code;
        }
        return ProductIdentifier.of(gtin, lot, code)
                .map(ProductIdentifier::path)
                .orElseGet(() -> "gtin=" + gtin + ", lot=" + lot + ", code=" + code);
    }

    /** Without its subject. */
    public static PassportChange changeOf(FieldRow row) {
        Map<String, String> values = row.values();
        values.keySet().removeAll(OWN_FIELDS);
        return new PassportChange(row.line(), "", values, YesNoParser.read(row.text(ARCHIVED)));
    }
}
