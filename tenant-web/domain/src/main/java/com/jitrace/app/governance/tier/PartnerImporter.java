package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Admits the new partners of a file and updates the others, always by a job. Listed partners, details and renewals are written together; moves of
 * territories and partners with organisations follow one by one.
 */
@ApplicationScoped
public class PartnerImporter implements Importer {
    public static final String KIND = "partners";
    /** The option with the id of the {@link PartnerAdmitter}. */
    public static final String UNDER = "under";

    static final int ROWS_MAX = 10_000;

    /** Each of them gets a database. */
    static final int NEW_LOGINS_MAX = 100;

    private final UnitOfWork unitOfWork;
    private final PartnerAdmitterFinder partnerAdmitterFinder;
    private final PartnerAdmissionService partnerAdmissionService;
    private final PartnerDirectoryWriter partnerDirectoryWriter;
    private final TerritoryService territories;
    private final PartnershipService partnershipService;

    @Inject
    PartnerImporter(
            UnitOfWork unitOfWork,
            PartnerAdmitterFinder partnerAdmitterFinder,
            PartnerAdmissionService partnerAdmissionService,
            PartnerDirectoryWriter partnerDirectoryWriter,
            TerritoryService territories,
            PartnershipService partnershipService) {
        this.unitOfWork = unitOfWork;
        this.partnerAdmitterFinder = partnerAdmitterFinder;
        this.partnerAdmissionService = partnerAdmissionService;
        this.partnerDirectoryWriter = partnerDirectoryWriter;
        this.territories = territories;
        this.partnershipService = partnershipService;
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
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, PartnerFileRow.OF_BRAND).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return PartnerFileRow.fields(
                table,
                partnerAdmitterFinder
                        .find(options.text(UNDER))
                        .filter(PartnerAdmitter::isBrand)
                        .isPresent());
    }

    @Override
    public boolean needsJob() {
        return true;
    }

    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return VoidedRowMark.OF_DESCRIPTIONS;
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        PartnerAdmitter patron = partnerAdmitterFinder
                .find(check.options().text(UNDER))
                .orElseThrow(() -> new UnreadableTableException(partnerAdmitterFinder.whyNone()));
        if (partnerAdmitterFinder.isBrandSuspended(patron)) {
            throw new UnreadableTableException(BrandSuspension.REFUSAL);
        }
        check.askAbout(ColumnHeaderDictionary.EXPIRES);
        PartnerDirectory directory = partnerDirectoryWriter.directoryOf(patron);
        List<PartnerFileRow> rows = check.wholeRows().stream()
                .filter(row -> !PartnerFileRow.skipsAsEnded(row, check))
                .map(row -> PartnerFileRow.read(row, patron, check))
                .toList();
        PartnerFileMatcher matcher = new PartnerFileMatcher(check, directory);
        PartnerFileUpdates updates =
                new PartnerFileUpdates(check, directory, lastingTerritories(rows), unitOfWork::newId, unitOfWork.now());
        List<PartnerForm> added = new ArrayList<>();
        for (int done = 0; done < rows.size(); done++) {
            check.progress(done);
            PartnerFileRow row = rows.get(done);
            Optional<PartnerDirectoryEntry> known = matcher.match(row);
            if (known.isEmpty()) {
                checkNew(patron, row, directory, check);
                added.add(row.form());
            } else if (row.form().details().equals(PartnerDetails.NONE)) {
                check.noteOnce(LocalisableMessage.of("tiers.file-skips"));
                check.row(
                        row.line(),
                        RowEffect.SKIP,
                        () -> ImportRowChange.of(row.form().name()));
            } else {
                updates.add(row, known.get());
            }
        }
        int listed = (int) added.stream().filter(PartnerForm::isListed).count();
        partnerDirectoryWriter.againstListing(patron, listed).ifPresent(check::fault);
        if (added.size() - listed > NEW_LOGINS_MAX) {
            check.fault(FieldFault.of("", "tiers.file-too-many-logins", NEW_LOGINS_MAX));
        }
        return run -> write(patron, added, updates, run);
    }

    /** Only rows with numbers ask for them. */
    private Function<PartyId, PartnerTerritory> lastingTerritories(List<PartnerFileRow> rows) {
        Map<PartyId, PartnerTerritory> all =
                rows.stream().allMatch(row -> row.number().isEmpty()) ? Map.of() : territories.all();
        Function<PartyId, PartnershipState> states = partnershipService.states(List.copyOf(all.keySet()));
        return party -> states.apply(party) == PartnershipState.ENDED
                ? PartnerTerritory.NONE
                : all.getOrDefault(party, PartnerTerritory.NONE);
    }

    private void checkNew(
            PartnerAdmitter patron, PartnerFileRow row, PartnerDirectory directory, ImportFileCheck check) {
        PartnerForm form = row.form();
        // a row that has lost its name must not become a market
        List<FieldFault> ofName = form.name().isEmpty() && form.isListed()
                ? List.of(FieldFault.of("name", "apply.name-bad"))
                : partnerAdmissionService.faultsOfName(patron, form, directory);
        Stream.concat(ofName.stream(), patron.faults(form).stream())
                .map(row::locate)
                .forEach(check::fault);
        check.row(row.line(), RowEffect.ADD, row::describeAsNew);
    }

    private SaveResult write(
            PartnerAdmitter patron, List<PartnerForm> added, PartnerFileUpdates updates, ImportRun run) {
        long now = unitOfWork.now();
        List<NewPartner> listed = added.stream()
                .filter(PartnerForm::isListed)
                .map(form -> NewPartner.of(patron, form.name(), form, Optional.empty(), unitOfWork::newId, now))
                .toList();
        if ((!listed.isEmpty() || !updates.changed().isEmpty())
                && partnerDirectoryWriter.write(
                                patron, new PartnerDirectoryChange(listed, updates.changed(), updates.renewals()), run)
                        instanceof SaveResult.NotStored) {
            return SaveResult.NotStored.of("", "tiers.file-overtaken");
        }
        int done = listed.size();
        for (PartnerFileUpdates.Move move : updates.moves()) {
            run.progress(done++);
            if (!(territories.move(move.partner().party(), move.places(), Optional.empty())
                    instanceof TerritoryService.Moved moved)) {
                return SaveResult.NotStored.of(
                        "name", "tiers.file-stopped", move.partner().name());
            }
            note(run, new SaveResult.Stored(List.of(), 0, 0, moved.submissions()));
        }
        for (PartnerForm form : added.stream().filter(one -> !one.isListed()).toList()) {
            run.progress(done++);
            if (!(partnerAdmissionService.admit(patron.id(), form)
                    instanceof PartnerAdmissionService.Admitted admitted)) {
                return SaveResult.NotStored.of("name", "tiers.file-stopped", form.name());
            }
            note(run, new SaveResult.Stored(List.of(admitted.party().value()), 1, 0, List.of(admitted.submission())));
        }
        return SaveResult.Stored.NOTHING;
    }

    private void note(ImportRun run, SaveResult.Stored written) {
        unitOfWork.inTransaction(() -> run.portion(() -> written));
    }
}
