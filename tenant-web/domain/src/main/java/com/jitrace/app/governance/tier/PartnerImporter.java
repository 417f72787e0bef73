package com.jitrace.app.governance.tier;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TypedAreas;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.importing.RowChange;
import com.jitrace.app.organisation.importing.RowChange.RowEffect;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFile.FieldRow;
import com.jitrace.app.table.FileField;
import com.jitrace.app.table.Header;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableKind;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.text.Spelling;
import com.jitrace.app.text.Translated;
import com.jitrace.app.text.WrittenNumber;
import com.jitrace.app.text.WrittenYesNo;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Admits the partners of a file, always by a job, because each gets a database. Partners that are there already are skipped. */
@ApplicationScoped
public class PartnerImporter implements Importer {
    public static final String KIND = "partners";
    /** The option with the id of the {@link Patron}. */
    public static final String UNDER = "under";

    static final int ROWS_MAX = 100;
    private static final List<FileField> FIELDS = List.of(
            FileField.of("name", Header.COMPANY, Header.NAME, Header.PARTNER, Header.DEALER_NAME)
                    .required(),
            FileField.of("login", Header.LOGIN),
            FileField.of("kind", Header.TYPE, Header.ROLE),
            FileField.of("places", Header.SALES_AREA, Header.PLACES),
            FileField.of("days", Header.DAYS),
            FileField.of("admits", Header.ADMITS));

    private final UnitOfWork unitOfWork;
    private final Patrons patrons;
    private final AdmittingPartners admitting;
    private final ListingTiers tiers;

    @Inject
    PartnerImporter(UnitOfWork unitOfWork, Patrons patrons, AdmittingPartners admitting, ListingTiers tiers) {
        this.unitOfWork = unitOfWork;
        this.patrons = patrons;
        this.admitting = admitting;
        this.tiers = tiers;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR);
    }

    @Override
    public Table read(byte[] bytes, ImportOptions options) throws UnreadableTable {
        return TableKind.of(ROWS_MAX, FIELDS).read(bytes);
    }

    @Override
    public List<FileField> fields(Table table, ImportOptions options) {
        return FIELDS;
    }

    @Override
    public boolean needsJob() {
        return true;
    }

    @Override
    public Writer check(FileCheck check) throws UnreadableTable {
        Patron patron =
                patrons.find(check.options().text(UNDER)).orElseThrow(() -> new UnreadableTable(patrons.whyNone()));
        check.askAbout(Header.EXPIRES);
        check.askAboutStatus();
        Set<String> there = tiers.all().stream()
                .filter(one -> one.brand().equals(patron.brand()))
                .map(ListingTiers.TierRow::name)
                .collect(Collectors.toSet());
        Map<String, Integer> lines = new HashMap<>();
        List<PartnerForm> forms = new ArrayList<>();
        for (FieldRow row : check.wholeRows()) {
            PartnerForm form = form(row, check);
            if (there.contains(form.name())) {
                check.note(Sentence.of("tiers.file-skips"));
                check.row(row.line(), RowEffect.SKIP, () -> RowChange.of(row.text("name")));
                continue;
            }
            // a row that has lost its name must not become a market
            if (form.name().isEmpty() && form.login().isEmpty()) {
                check.fault(row.fault("name", "apply.name-bad"));
            }
            admitting.faults(patron, form).forEach(fault -> check.fault(fault.inLine(row.line())));
            Stream.of("name " + Spelling.fold(form.name()), form.login())
                    .filter(key -> !key.isEmpty())
                    .flatMap(key -> Stream.ofNullable(lines.putIfAbsent(key, row.line())))
                    .distinct()
                    .forEach(first -> check.fault(row.fault("name", "list.twice", first)));
            check.row(row.line(), RowEffect.ADD, () -> describe(form));
            forms.add(form);
        }
        return run -> admit(patron, forms, run);
    }

    private static PartnerForm form(FieldRow row, FileCheck check) {
        Optional<Boolean> admits = WrittenYesNo.read(row.text("admits"));
        if (admits.isEmpty() && !Spelling.fold(row.text("admits")).isEmpty()) {
            check.fault(row.fault("admits", "table.yes-or-no", row.text("admits")));
        }
        return new PartnerForm(
                row.text("name"),
                row.text("login").toLowerCase(Locale.ROOT),
                "",
                row.text("kind").isEmpty() ? Preset.DISTRIBUTOR.name() : row.text("kind"),
                row.text("places"),
                row.text("days").isEmpty()
                        ? PartnerForm.USUAL_DAYS
                        : WrittenNumber.count(row.text("days")).orElse(0),
                admits.orElse(false));
    }

    private static RowChange describe(PartnerForm form) {
        Set<String> areas = new TreeSet<>(TypedAreas.read(form.places()).codes());
        return RowChange.of(form.name())
                .with("login", form.login())
                .with(
                        "kind",
                        Translated.of("tiers.kind." + Preset.named(form.kind()).orElseThrow()))
                .with(
                        "places",
                        Translated.by(language -> areas.stream()
                                .map(area -> area.equals("*") ? area : Regions.name(area, language))
                                .collect(Collectors.joining("; "))))
                .with("days", String.valueOf(form.days()))
                .with("admits", Translated.of(form.admitsOthers() ? "table.yes" : "table.no"));
    }

    private ListOutcome admit(Patron patron, List<PartnerForm> forms, ImportRun run) {
        for (int done = 0; done < forms.size(); done++) {
            run.progress(done);
            if (!(admitting.admit(patron.id(), forms.get(done)) instanceof AdmittingPartners.Admitted admitted)) {
                return ListOutcome.NotStored.of(
                        "name", "tiers.file-stopped", forms.get(done).name());
            }
            unitOfWork.inOwnDatabase(session -> run.portion(
                    session,
                    () -> new ListOutcome.Stored(List.of(admitted.party()), 1, 0, List.of(admitted.submission()))));
        }
        return ListOutcome.Stored.NOTHING;
    }

    @Override
    public Table adopt(Session session, CanonicalJson parameters) {
        List<List<String>> rows = parameters.objects(
                "partners",
                form -> List.of(
                        form.text("name"),
                        form.text("login"),
                        form.text("kind"),
                        form.text("places"),
                        String.valueOf(form.whole("days")),
                        String.valueOf(form.whole("admits"))));
        return new Table(
                FIELDS.stream().map(FileField::id).toList(),
                rows,
                IntStream.range(2, rows.size() + 2).boxed().toList(),
                List.of());
    }
}
