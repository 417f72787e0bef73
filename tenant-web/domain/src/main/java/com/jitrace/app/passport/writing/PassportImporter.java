package com.jitrace.app.passport.writing;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.passport.author.WritablePassportBrandFinder;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.format.PassportImportFile;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportVersion;
import com.jitrace.app.passport.version.PassportVersionCommitter;
import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Imports passports. All rows are checked first and then written in portions; a row that is written already makes no further version. */
@ApplicationScoped
public class PassportImporter implements Importer {
    public static final String KIND = "passports";
    /** So many rows are written in one transaction. */
    public static final int PORTION_ROWS_MAX = 500;

    /** @param serialOnlyNames whether its serial is no value to write */
    private record SubjectRow(PassportSubject subject, FieldRow row, boolean serialOnlyNames) {
        PassportService.Located located() {
            PassportChange change = PassportImportFile.changeOf(row);
            if (serialOnlyNames) {
                change.values().remove(PassportVersionRepository.SERIAL_FIELD);
            }
            return new PassportService.Located(subject, change);
        }
    }

    private final Databases databases;
    private final PassportService passportService;
    private final WritablePassportBrandFinder writablePassportBrandFinder;

    @Inject
    PassportImporter(
            Databases databases,
            PassportService passportService,
            WritablePassportBrandFinder writablePassportBrandFinder) {
        this.databases = databases;
        this.passportService = passportService;
        this.writablePassportBrandFinder = writablePassportBrandFinder;
    }

    /**
     * @param subject replaces that of a document, and stands for rows that name none; or ""
     * @param language of the labels in faults
     */
    public static ImportOptions options(String pack, String subject, Language language) {
        return ImportOptions.of("pack", pack).with("subject", subject).with("language", language.stored());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);
    }

    private DeclaredPassport declared(ImportOptions options) throws UnreadableTableException {
        return passportService
                .type(options.text("pack"))
                .orElseThrow(() -> new UnreadableTableException(passportService.whyNoType(options.text("pack"))));
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return PassportImportFile.read(declared(options), bytes, options.charset(), options.text("subject"));
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) throws UnreadableTableException {
        return PassportImportFile.fields(declared(options));
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        if (!PassportImportFile.hasValues(check.file())) {
            throw new UnreadableTableException("passports.no-fields");
        }
        check.askAbout(ColumnHeaderDictionary.CODE, ColumnHeaderDictionary.SERIAL, ColumnHeaderDictionary.LOT);
        DeclaredPassport declared = declared(check.options());
        Language language = Language.ofStored(check.options().text("language"));
        List<FieldRow> all = check.wholeRows();
        List<String> names = all.stream()
                .map(row -> PassportImportFile.subjectOf(row, check.options().text("subject")))
                .toList();
        WritablePassportBrandFinder.FoundSubjects found = writablePassportBrandFinder.find(names);
        PassportService.WriteTarget target = new PassportService.WriteTarget(found.author(), declared);
        List<SubjectRow> rows = locate(all, names, found, check);
        List<ProductId> products =
                rows.stream().map(one -> one.subject().productId()).distinct().toList();
        databases
                .inTransaction(target.author().brand(), () -> passportService.otherPacks(declared, products))
                .forEach(check::fault);
        List<SubjectRow> changed = changed(rows, target, language, check);
        return run -> write(changed, target, language, run);
    }

    /** Models before lots, and lots before items; items in the order of the table's key, in which they are inserted fastest. */
    private static List<SubjectRow> locate(
            List<FieldRow> rows,
            List<String> names,
            WritablePassportBrandFinder.FoundSubjects found,
            ImportFileCheck check) {
        List<SubjectRow> located = new ArrayList<>();
        for (int at = 0; at < rows.size(); at++) {
            FieldRow row = rows.get(at);
            boolean bySerial =
                    PassportImportFile.isNamedBySerial(row, check.options().text("subject"));
            PassportSubject subject = found.byText().get(names.get(at));
            if (subject != null) {
                located.add(new SubjectRow(
                        subject, row, bySerial && !found.author().writes(PassportVersionRepository.SERIAL_FIELD)));
            } else if (bySerial) {
                check.fault(row.fault(
                        PassportVersionRepository.SERIAL_FIELD,
                        "passports.serial-unknown",
                        row.text(PassportVersionRepository.SERIAL_FIELD)));
            } else {
                check.fault(PassportService.unknown(names.get(at)).inLine(row.line()));
            }
        }
        located.sort(Comparator.comparing(
                SubjectRow::subject,
                Comparator.comparing(PassportSubject::granularity).thenComparing(PassportSubject::key)));
        return located;
    }

    private List<SubjectRow> changed(
            List<SubjectRow> rows, PassportService.WriteTarget target, Language language, ImportFileCheck check) {
        Map<String, PassportVersion> stored = new HashMap<>();
        PassportVersionPlan plan =
                new PassportVersionPlan(target.declared(), language, key -> Optional.ofNullable(stored.get(key)));
        List<SubjectRow> changed = new ArrayList<>();
        for (int from = 0; from < rows.size(); from += PORTION_ROWS_MAX) {
            check.progress(from);
            List<PassportService.Located> portion = portion(rows, from);
            stored.clear();
            stored.putAll(databases.inTransaction(target.author().brand(), () -> passportService.stored(portion)));
            for (int at = 0; at < portion.size(); at++) {
                SubjectRow one = rows.get(from + at);
                List<FieldFault> forbidden = target.author()
                        .faults(target.declared(), portion.get(at).change());
                if (!forbidden.isEmpty()) {
                    // its preview would show values that the partner may not read
                    forbidden.forEach(check::fault);
                    continue;
                }
                plan.clear();
                plan.add(one.subject(), portion.get(at).change());
                plan.faults().forEach(check::fault);
                plan.warnings()
                        .forEach(warning -> check.note(LocalisableMessage.of(
                                "passports.row-implausible", one.row().line(), warning.in(Texts.in(language)))));
                if (plan.versions().isEmpty()) {
                    check.row(one.row().line(), RowEffect.KEEP, () -> ImportRowChange.of(name(one.subject())));
                } else {
                    changed.add(one);
                    describe(
                            one.row().line(),
                            Optional.ofNullable(stored.get(one.subject().key())),
                            plan.versions().getFirst(),
                            check);
                }
            }
        }
        return changed;
    }

    private static void describe(
            int line,
            Optional<PassportVersion> before,
            PassportVersionCommitter.NewVersion after,
            ImportFileCheck check) {
        PassportSubject subject = after.subject();
        if (subject.granularity() != PassportGranularity.ITEM && PassportImportFile.hasCodes(check.file())) {
            check.note(LocalisableMessage.of(
                    "passports.row-without-code", line, (subject.productName() + " " + subject.qualifier()).strip()));
        }
        check.row(
                line,
                before.isEmpty() ? RowEffect.ADD : RowEffect.CHANGE,
                () -> ImportRowChange.of(name(subject))
                        .withAll(before.map(PassportVersion::values).orElse(Map.of()), after.values())
                        .with(
                                "archived",
                                yesOrNo(before.filter(PassportVersion::archived).isPresent()),
                                yesOrNo(after.archived())));
    }

    private static BilingualText yesOrNo(boolean yes) {
        return BilingualText.of(yes ? "table.yes" : "table.no");
    }

    private static BilingualText name(PassportSubject subject) {
        return BilingualText.of(
                "passports.row-of." + subject.granularity(),
                subject.productName(),
                subject.identifier().lot(),
                subject.identifier().code());
    }

    private SaveResult write(
            List<SubjectRow> rows, PassportService.WriteTarget target, Language language, ImportRun run) {
        int versions = 0;
        List<Long> submissions = new ArrayList<>();
        for (int from = 0; from < rows.size(); from += PORTION_ROWS_MAX) {
            run.progress(from);
            SaveResult outcome = passportService.store(target, portion(rows, from), language, run);
            if (!(outcome instanceof SaveResult.Stored stored)) {
                return outcome;
            }
            versions += stored.added();
            submissions.addAll(stored.submissions());
        }
        return new SaveResult.Stored(List.of(), versions, 0, submissions);
    }

    private static List<PassportService.Located> portion(List<SubjectRow> rows, int from) {
        return rows.subList(from, Math.min(rows.size(), from + PORTION_ROWS_MAX)).stream()
                .map(SubjectRow::located)
                .toList();
    }
}
