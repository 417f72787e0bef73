package com.jitrace.app.organisation.site;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.table.ColumnHeader;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.RowMark;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTableException;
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
    private static final Predicate<String> CLOSED = FileField.titled("sites.is-closed");
    private static final Predicate<String> OF_BRAND = FileField.titled("sites.by-brand");

    private static final List<FileField> FIELDS = List.of(
            FileField.of("name", ColumnHeader.NAME, ColumnHeader.SITE)
                    .exportedAs("sites.site")
                    .required(),
            FileField.of("kind", ColumnHeader.TYPE),
            FileField.of("country", ColumnHeader.COUNTRY),
            FileField.of("region", ColumnHeader.REGION),
            FileField.of("city", ColumnHeader.CITY),
            FileField.of("address", ColumnHeader.ADDRESS).firstWith(cell -> !cell.isEmpty()),
            FileField.of("gln", ColumnHeader.GLN),
            FileField.of("link", ColumnHeader.LINK, ColumnHeader.WEBSITE),
            FileField.of("partner", ColumnHeader.PARTNER, ColumnHeader.DISTRIBUTOR),
            FileField.of(STATE));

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
    public Table read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return TableKind.of(ROWS_MAX, FIELDS).read(bytes);
    }

    @Override
    public List<FileField> fields(Table table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public Set<RowMark> marks(FieldFile file, ImportOptions options) {
        return RowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(FileCheck check) {
        List<FieldRow> rows =
                check.wholeRows().stream().filter(row -> !skips(check, row)).toList();
        SiteChanges draft = siteService.draft();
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
    private static boolean skips(FileCheck check, FieldRow row) {
        boolean skips = CLOSED.test(row.text(STATE)) || OF_BRAND.test(row.text("partner"));
        if (skips) {
            check.row(row.line(), RowChange.RowEffect.SKIP, () -> RowChange.of(row.text("name")));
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

    private static RowChange describe(SiteChanges.SiteChange change, SiteChanges draft) {
        Optional<Site> before = change.before();
        Site after = change.after();
        RowChange described = RowChange.of(after.name())
                .with("kind", before.map(SiteImporter::kindOf).orElse(RowChange.NO_VALUE), kindOf(after))
                .with("region", before.map(SiteImporter::regionOf).orElse(RowChange.NO_VALUE), regionOf(after))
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

    private static Map<String, String> texts(Site site, SiteChanges draft) {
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
