package com.jitrace.app.passport.author;

import com.jitrace.app.extension.DeclaredPassport;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.passport.format.PassportChange;
import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportVersionCommitter;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.table.FieldFault;
import java.util.List;
import java.util.Optional;

/**
 * The signed-in organisation as the writer of one brand's passports.
 *
 * @param permit empty for the brand itself
 * @param authorisations a partner's, as far as they are in force
 */
public record PassportAuthor(
        PassportVersionCommitter.Publisher publisher,
        List<DeclaredPassport> types,
        Optional<PassportWritePermit> permit,
        List<CertifiedAuthorisation> authorisations) {
    public OrganisationId brand() {
        return publisher.brand();
    }

    public boolean isBrand() {
        return permit.isEmpty();
    }

    /** A partner reads only the fields that it writes. */
    public boolean writes(String field) {
        return permit.map(one -> one.fields().contains(field)).orElse(true);
    }

    boolean covers(PassportSubject subject) {
        return permit.map(one -> (one.modelsAndLots() || subject.granularity() == PassportGranularity.ITEM)
                        && authorisations.stream().anyMatch(authorisation -> authorisation.covers(subject.productId())))
                .orElse(true);
    }

    /** What the permit does not cover in a change. */
    public List<FieldFault> faults(DeclaredPassport declared, PassportChange change) {
        if (permit.filter(one -> change.archived().isPresent()
                        || !one.pack().equals(declared.pack().id()))
                .isPresent()) {
            return List.of(FieldFault.of("subject", "passports.only-brand").inLine(change.line()));
        }
        return change.values().keySet().stream()
                .filter(field -> !writes(field))
                .sorted()
                .map(field -> FieldFault.of(field, "passports.not-permitted", field, publisher.name())
                        .inLine(change.line()))
                .toList();
    }
}
