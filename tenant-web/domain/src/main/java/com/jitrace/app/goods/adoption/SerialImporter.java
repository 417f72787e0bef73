package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.store.SerialIndexRepository;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.HeadingRowFilter;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Imports a table of serials, of one product or of several. */
@ApplicationScoped
public class SerialImporter implements Importer {
    public static final String KIND = "serials";

    static final String SERIAL = "serial";
    static final ImportField SERIAL_FIELD = ImportField.of(
                    SERIAL,
                    ColumnHeaderDictionary.SERIAL,
                    ColumnHeaderDictionary.CODE,
                    ColumnHeaderDictionary.OTHER_CODE,
                    ColumnHeaderDictionary.LINK,
                    ColumnHeaderDictionary.CAP)
            .holding(CellValueKind.NEW_IDENTIFIER)
            .required();

    private static final String HIDDEN_CODE = "hidden-code";
    private static final String GTIN = "gtin";
    private static final String WITH_GTIN = "withGtin";
    private static final String RANDOM = "random";
    private static final int PRODUCTS_MAX = 500;
    private static final List<ImportField> FIELDS = List.of(
            SERIAL_FIELD,
            ImportField.of(GTIN, ColumnHeaderDictionary.GTIN),
            ImportField.of(HIDDEN_CODE, ColumnHeaderDictionary.HIDDEN_CODE));

    private final Databases databases;
    private final SerialAdoptionService serialAdoptionService;
    private final SerialTextReader serialTextReader;
    private final SerialIndexRepository serialIndexRepository;

    @Inject
    SerialImporter(
            Databases databases,
            SerialAdoptionService serialAdoptionService,
            SerialTextReader serialTextReader,
            SerialIndexRepository serialIndexRepository) {
        this.databases = databases;
        this.serialAdoptionService = serialAdoptionService;
        this.serialTextReader = serialTextReader;
        this.serialIndexRepository = serialIndexRepository;
    }

    /** @param gtin for rows that name none, or "" */
    public static ImportOptions options(String gtin, SerialListOptions form) {
        return ImportOptions.of(GTIN, gtin).with(WITH_GTIN, form.withGtin()).with(RANDOM, form.random());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.DISTRIBUTOR);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return HeadingRowFilter.apply(
                ImportTableLimits.of(SerialAdoptionService.SERIALS_MAX, FIELDS).read(bytes, options.charset()));
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return Stream.concat(VoidedRowMark.OF_GOODS.stream(), Stream.of(VoidedRowMark.MANY, VoidedRowMark.WITHDRAWN))
                .collect(Collectors.toSet());
    }

    @Override
    public boolean takesLinks(ImportOptions options) {
        return !options.isSet(WITH_GTIN);
    }

    @Override
    public Importer.Writer check(ImportFileCheck check) throws UnreadableTableException {
        Map<String, List<FieldRow>> byGtin = check.wholeRows().stream()
                .collect(Collectors.groupingBy(
                        row -> gtin(row, check.options()), LinkedHashMap::new, Collectors.toList()));
        if (byGtin.size() > PRODUCTS_MAX) {
            throw new UnreadableTableException("serials.too-many-products", PRODUCTS_MAX);
        }
        Map<PrintedSerial, Integer> firstLines = new HashMap<>();
        List<SerialList> lists = new ArrayList<>();
        byGtin.forEach((gtin, rows) -> {
            try {
                lists.add(readProduct(check, gtin, rows, firstLines));
            } catch (AdoptionRefusedException e) {
                check.fault(e.fault.inLine(rows.getFirst().line()));
            }
        });
        if (lists.stream().map(list -> list.right.brand()).distinct().count() > 1) {
            throw new UnreadableTableException("serials.one-brand");
        }
        check.note(LocalisableMessage.of(check.options().isSet(RANDOM) ? "serials.as-random" : "serials.as-guessable"));
        // the serials go into the brand's database, which may not be the one that has the file
        return run -> serialAdoptionService.adopt(lists);
    }

    private static String gtin(FieldRow row, ImportOptions options) {
        String typed = row.text(GTIN).isEmpty() ? options.text(GTIN) : row.text(GTIN);
        return typed.isEmpty()
                ? ScannedLabelText.printed(row.text(SERIAL))
                        .map(PrintedSerial::gtin)
                        .orElse("")
                : Gtin.read(typed).map(Gtin::value).orElse("");
    }

    private SerialList readProduct(
            ImportFileCheck check, String gtin, List<FieldRow> rows, Map<PrintedSerial, Integer> firstLines) {
        SerialList list = serialAdoptionService.begin(
                gtin,
                new SerialListOptions(
                        check.options().isSet(WITH_GTIN), check.options().isSet(RANDOM)));
        Map<PrintedSerial, FieldRow> serials = new LinkedHashMap<>();
        for (FieldRow row : rows) {
            check.progress(firstLines.size());
            try {
                PrintedSerial serial = list.add(row.line(), row.text(SERIAL));
                serials.putIfAbsent(serial, row);
                Optional.ofNullable(firstLines.putIfAbsent(serial, row.line()))
                        .ifPresent(first -> check.fault(row.fault(SERIAL, "list.twice", first)));
            } catch (AdoptionRefusedException e) {
                check.fault(e.fault);
            }
        }
        Map<PrintedSerial, FieldRow> innerCodes = readInnerCodes(check, list, rows, firstLines);
        OrganisationId brand = list.right.brand();
        if (!serials.isEmpty()) {
            databases.readOnly(brand, list::requireAllowed);
        }
        databases
                .readOnly(
                        brand,
                        () -> serialTextReader
                                .secret(brand)
                                .map(secret -> serialIndexRepository.taken(
                                        secret,
                                        Stream.concat(serials.keySet().stream(), innerCodes.keySet().stream())
                                                .toList()))
                                .orElse(Set.of()))
                .forEach(taken -> check.fault(
                        serials.containsKey(taken)
                                ? serials.get(taken).fault(SERIAL, SerialAdoptionService.TAKEN)
                                : Objects.requireNonNull(innerCodes.get(taken))
                                        .fault(HIDDEN_CODE, SerialAdoptionService.TAKEN)));
        rows.stream()
                .filter(row ->
                        row.text(SERIAL).contains("://") && row.text(SERIAL).contains("#"))
                .findFirst()
                .ifPresent(row -> check.noteOnce(LocalisableMessage.of("serials.behind-hash", row.line())));
        serials.forEach((serial, row) -> check.row(
                row.line(),
                ImportRowChange.RowEffect.ADD,
                () -> ImportRowChange.of(serial.text())
                        .with(GTIN, gtin + " · " + list.right.product().name())));
        return list;
    }

    /** A product's rows have an inner code each, or none has. */
    private static Map<PrintedSerial, FieldRow> readInnerCodes(
            ImportFileCheck check, SerialList list, List<FieldRow> rows, Map<PrintedSerial, Integer> firstLines) {
        Map<PrintedSerial, FieldRow> innerCodes = new HashMap<>();
        if (rows.stream().allMatch(row -> row.text(HIDDEN_CODE).isEmpty())) {
            return innerCodes;
        }
        for (FieldRow row : rows) {
            Optional<PrintedSerial> inner = ScannedLabelText.printed(row.text(HIDDEN_CODE))
                    .filter(code -> !code.hasGtin() && !ImportTable.isShortened(code.text()));
            inner.ifPresentOrElse(
                    code -> {
                        list.addInnerCode(code);
                        innerCodes.putIfAbsent(code, row);
                        Optional.ofNullable(firstLines.putIfAbsent(code, row.line()))
                                .ifPresent(first -> check.fault(row.fault(HIDDEN_CODE, "list.twice", first)));
                    },
                    () -> check.fault(row.fault(HIDDEN_CODE, "serials.inner-form")));
        }
        check.noteOnce(LocalisableMessage.of("serials.with-inner"));
        return innerCodes;
    }
}
