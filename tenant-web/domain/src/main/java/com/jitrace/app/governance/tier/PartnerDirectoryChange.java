package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryGrant;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.table.FieldFault;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one form or file does to a brand's directory.
 *
 * @param changed partners with other names or details
 * @param renewals further authorisations of partners that are there
 */
record PartnerDirectoryChange(
        List<NewPartner> added, List<PartnerDirectoryEntry> changed, List<TerritoryGrant> renewals) {
    static PartnerDirectoryChange adding(NewPartner partner) {
        return new PartnerDirectoryChange(List.of(partner), List.of(), List.of());
    }

    List<NewPartner> listed() {
        return added.stream().filter(NewPartner::isListed).toList();
    }

    List<TerritoryGrant> grants() {
        return Stream.concat(added.stream().map(NewPartner::grant), renewals.stream())
                .toList();
    }

    /** Its faults against a directory that may have changed since it was checked. */
    List<FieldFault> faults(PartnerDirectory directory) {
        return Stream.concat(
                        Stream.concat(listed().stream().map(NewPartner::entry), changed.stream())
                                .flatMap(entry -> PartnerDetailsValidator.of(entry, directory).stream()),
                        added.stream()
                                .filter(one -> !one.isListed())
                                .flatMap(one -> PartnerDetailsValidator.ofNumber(one.entry(), directory).stream()))
                .toList();
    }
}
