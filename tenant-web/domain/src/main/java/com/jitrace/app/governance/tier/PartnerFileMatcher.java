package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the partner that each row of one file means: by its number, or else by its name. Reports rows that mean the same one. */
final class PartnerFileMatcher {
    private final ImportFileCheck check;
    private final PartnerDirectory directory;
    private final Map<String, Integer> firstLines = new HashMap<>();
    private final Map<String, PartnerFileRow> firstOfName = new HashMap<>();

    PartnerFileMatcher(ImportFileCheck check, PartnerDirectory directory) {
        this.check = check;
        this.directory = directory;
    }

    /** Empty for a new partner. A partner that has no number yet takes that of the row with its name. */
    Optional<PartnerDirectoryEntry> match(PartnerFileRow row) {
        List<PartnerDirectoryEntry> meant = directory
                .numbered(row.number())
                .map(List::of)
                .orElseGet(() -> directory.named(row.form().name()).stream()
                        .filter(named -> row.number().isEmpty()
                                || named.details().number().isEmpty())
                        .toList());
        if (meant.size() > 1) {
            check.fault(row.locate(
                    FieldFault.of("name", "tiers.file-unclear", row.form().name())));
        }
        Optional<PartnerDirectoryEntry> found = meant.stream().findFirst();
        // a row of an earlier upload that comes twice without a number does no harm
        if (found.isEmpty() || !row.number().isEmpty() || !row.form().details().equals(PartnerDetails.NONE)) {
            earlierLine(row, found)
                    .ifPresent(first -> check.fault(row.locate(FieldFault.of(
                            row.number().isEmpty() ? "name" : PartnerDetailsValidator.NUMBER, "list.twice", first))));
        }
        return found;
    }

    private Optional<Integer> earlierLine(PartnerFileRow row, Optional<PartnerDirectoryEntry> found) {
        PartnerForm form = row.form();
        List<Integer> lines = new ArrayList<>();
        Map.of(
                        "party ",
                                found.map(PartnerDirectoryEntry::party)
                                        .orElse(PartyId.NONE)
                                        .value(),
                        "number ", PartnerDirectory.numberKey(row.number()),
                        "login ", form.login(),
                        "organisation ", form.login().isEmpty() ? "" : PartnerDirectory.nameKey(form.name()))
                .forEach((kind, key) -> {
                    if (!key.isEmpty()) {
                        Optional.ofNullable(firstLines.putIfAbsent(kind + key, row.line()))
                                .ifPresent(lines::add);
                    }
                });
        // only numbers tell two partners of one name apart
        Optional.ofNullable(firstOfName.putIfAbsent(PartnerDirectory.nameKey(form.name()), row))
                .filter(first -> !form.name().isEmpty()
                        && (first.number().isEmpty() || row.number().isEmpty()))
                .ifPresent(first -> lines.add(first.line()));
        return lines.stream().min(Comparator.naturalOrder());
    }
}
