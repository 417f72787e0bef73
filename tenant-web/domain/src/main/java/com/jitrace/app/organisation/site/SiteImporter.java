package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.Regions;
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
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Imports warehouses and shops. Sites that the file does not name stay as they are. */
@ApplicationScoped
public class SiteImporter implements Importer {
    public static final String KIND = "sites";
    static final int ROWS_MAX = 5_000;
    private static final String STATE = "site-state";
    private static final Predicate<String> CLOSED = ImportField.titled("sites.is-closed");
    private static final Predicate<String> OF_BRAND = ImportField.titled("sites.by-brand");

    private static final List<ImportField> FIELDS = List.of(
            ImportField.of("name", ColumnHeaderDictionary.NAME, ColumnHeaderDictionary.SITE)
                    .exportedAs("sites.site")
                    .required(),
            ImportField.of("kind", ColumnHeaderDictionary.TYPE),
            ImportField.of("country", ColumnHeaderDictionary.COUNTRY),
            ImportField.of("region", ColumnHeaderDictionary.REGION),
            ImportField.of("city", ColumnHeaderDictionary.CITY),
            ImportField.of("address", ColumnHeaderDictionary.ADDRESS).firstWith(cell -> !cell.isEmpty()),
            ImportField.of("gln", ColumnHeaderDictionary.GLN),
            ImportField.of("link", ColumnHeaderDictionary.LINK, ColumnHeaderDictionary.WEBSITE),
            ImportField.of("partner", ColumnHeaderDictionary.PARTNER, ColumnHeaderDictionary.DISTRIBUTOR),
            ImportField.of(STATE));

    private final SiteService siteService;

    @Inject
    SiteImporter(SiteService siteService) {
        this.siteService = siteService;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, FIELDS).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) {
        List<FieldRow> rows =
                check.wholeRows().stream().filter(row -> !skips(check, row)).toList();
        SiteChangePlanner draft = siteService.draft();
        for (FieldRow row : rows) {
            draft.addRow(row.line(), form(row))
                    .ifPresent(change -> check.row(row.line(), change.before().isEmpty(), describe(change, draft)));
        }
        if (draft.outcome() instanceof SaveResult.NotStored not) {
            not.faults().forEach(check::fault);
        }
        return run -> siteService.change(changes -> rows.forEach(row -> changes.addRow(row.line(), form(row))), run);
    }

    /** The console's export also has closed sites, which a row would open again, and those that only a brand can change. */
    private static boolean skips(ImportFileCheck check, FieldRow row) {
        boolean skips = CLOSED.test(row.text(STATE)) || OF_BRAND.test(row.text("partner"));
        if (skips) {
            check.row(row.line(), ImportRowChange.RowEffect.SKIP, () -> ImportRowChange.of(row.text("name")));
        }
        return skips;
    }

    private static SiteForm form(FieldRow row) {
        boolean byAddress = row.text("region").isEmpty() && row.text("city").isEmpty();
        return new SiteForm(
                row.text("name"),
                row.text("kind"),
                row.text(byAddress ? "address" : "region"),
                row.text("city"),
                row.text("gln"),
                row.text("link"),
                row.text("partner"),
                row.text("country"));
    }

    private static ImportRowChange describe(SiteChangePlanner.SiteChange change, SiteChangePlanner draft) {
        Optional<Site> before = change.before();
        Site after = change.after();
        ImportRowChange described = ImportRowChange.of(after.name())
                .with("kind", before.map(SiteImporter::kindOf).orElse(ImportRowChange.NO_VALUE), kindOf(after))
                .with("region", before.map(SiteImporter::regionOf).orElse(ImportRowChange.NO_VALUE), regionOf(after))
                .withAll(
                        before.map(site -> texts(site, draft)).orElse(Map.of("name", after.name())),
                        texts(after, draft));
        return before.filter(Site::closed).isPresent()
                ? described.with("status", BilingualText.of("sites.is-closed"), BilingualText.of("sites.is-open"))
                : described;
    }

    private static BilingualText kindOf(Site site) {
        return BilingualText.of("sites.kind." + site.kind());
    }

    private static BilingualText regionOf(Site site) {
        return BilingualText.by(language -> Regions.name(site.region(), language));
    }

    private static Map<String, String> texts(Site site, SiteChangePlanner draft) {
        return Map.of(
                "name",
                site.name(),
                "city",
                site.city(),
                "gln",
                site.gln(),
                "link",
                site.link(),
                "partner",
                draft.partnerOf(site));
    }
}
