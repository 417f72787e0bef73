package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryGrant;
import com.jitrace.app.governance.territory.TerritoryInput;
import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.LocalisableMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the rows of a brand's file change about partners that are there. An empty cell keeps what is stored. Only a row with a number changes a
 * partner's name or rights, because a name may belong to another company by now.
 */
final class PartnerFileUpdates {
    /** @param places as the file has them */
    record Move(PartnerDirectoryEntry partner, String places) {}

    private final ImportFileCheck check;
    private final PartnerDirectory directory;
    private final Function<PartyId, PartnerTerritory> territories;
    private final Supplier<String> newId;
    private final long now;

    private final List<PartnerDirectoryEntry> changed = new ArrayList<>();
    private final List<TerritoryGrant> renewals = new ArrayList<>();
    private final List<Move> moves = new ArrayList<>();

    /** @param territories by party; none for a partnership that has ended */
    PartnerFileUpdates(
            ImportFileCheck check,
            PartnerDirectory directory,
            Function<PartyId, PartnerTerritory> territories,
            Supplier<String> newId,
            long now) {
        this.check = check;
        this.directory = directory;
        this.territories = territories;
        this.newId = newId;
        this.now = now;
    }

    void add(PartnerFileRow row, PartnerDirectoryEntry before) {
        PartnerForm form = row.form();
        boolean renames =
                !form.name().isEmpty() && directory.numbered(row.number()).isPresent();
        // an ERP counts suppliers and customers apart, so the number may be a dealer's
        if (renames && !form.name().equals(before.name()) && PartnerFileRow.listsSuppliers(check)) {
            check.fault(
                    row.locate(FieldFault.of(PartnerDetailsValidator.NUMBER, "partners.number-taken", before.name())));
        }
        PartnerDirectoryEntry after = new PartnerDirectoryEntry(
                before.party(),
                renames ? form.name() : before.name(),
                before.parent(),
                form.details().or(before.details()));
        PartnerDetailsValidator.of(after, directory).forEach(fault -> check.fault(row.locate(fault)));
        ImportRowChange change = PartnerFileRow.describe(before, after);
        if (row.number().isEmpty()) {
            check.noteOnce(LocalisableMessage.of("tiers.file-skips"));
        } else {
            change = withRights(row, after, change);
        }
        if (!change.values().isEmpty()) {
            changed.add(after);
        }
        check.row(row.line(), false, change);
    }

    private ImportRowChange withRights(PartnerFileRow row, PartnerDirectoryEntry partner, ImportRowChange ofDetails) {
        PartnerForm form = row.form();
        TerritoryInput typed = TerritoryInput.read("places", form.places());
        typed.faults().forEach(fault -> check.fault(row.locate(fault)));
        form.faultOfDays().ifPresent(fault -> check.fault(row.locate(fault)));
        if (check.hasFault(row.line())) {
            return ofDetails;
        }
        PartnerTerritory territory = territories.apply(partner.party());
        Set<String> present = Set.copyOf(territory.lasting(now));
        List<TerritoryGrant> renewed =
                TerritoryGrant.renewals(territory, typed.areas(), Duration.ofDays(form.days()), now, newId);
        renewals.addAll(renewed);
        ImportRowChange change = renewed.isEmpty() ? ofDetails : ofDetails.with("days", String.valueOf(form.days()));
        if (present.isEmpty() && renewed.isEmpty()) {
            check.note(LocalisableMessage.of("tiers.file-not-authorised", partner.name()));
        } else if (!typed.isBlank()
                && !typed.areas().equals(present)
                && !typed.areas().equals(territory.present(ProductId.NONE, now))) {
            if (TerritoryService.liesBeyondDistributor(territory, typed.areas(), now)) {
                check.fault(row.locate(FieldFault.of("places", "territory.beyond-distributor")));
            } else if (!present.isEmpty()) {
                moves.add(new Move(partner, form.places()));
            }
            return change.with(
                    "places",
                    PartnerFileRow.names(territory.present(ProductId.NONE, now)),
                    PartnerFileRow.names(typed.areas()));
        }
        return change;
    }

    List<PartnerDirectoryEntry> changed() {
        return changed;
    }

    List<TerritoryGrant> renewals() {
        return renewals;
    }

    List<Move> moves() {
        return moves;
    }
}
