package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.PartnerRequests;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.suspension.Suspension;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Admits a partner and authorises it, without the operators. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class AdmittingPartners {
    public sealed interface Outcome {}

    /**
     * On its way to the chain.
     *
     * @param token of the link for a new organisation's first account, if the form named one; it cannot be shown again
     */
    public record Admitted(String name, String party, long submission, Optional<String> token) implements Outcome {}

    /** Nothing was changed. */
    public record NotAdmitted(List<FieldFault> faults) implements Outcome {
        NotAdmitted(String field, String key) {
            this(List.of(FieldFault.of(field, key)));
        }
    }

    private final Patrons patrons;
    private final PartnerRequests requests;
    private final AdmissionEntries entries;
    private final ChainAvailability chain;
    private final SecurityLog log;

    @Inject
    AdmittingPartners(
            Patrons patrons,
            PartnerRequests requests,
            AdmissionEntries entries,
            ChainAvailability chain,
            SecurityLog log) {
        this.patrons = patrons;
        this.requests = requests;
        this.entries = entries;
        this.chain = chain;
        this.log = log;
    }

    /** @param under the id of the {@link Patron} */
    public Outcome admit(String under, PartnerForm form) {
        Optional<Patron> patron = patrons.find(under);
        List<FieldFault> faults = patron.map(one -> faults(one, form)).orElseGet(() -> List.of(patrons.whyNone()));
        if (!faults.isEmpty()) {
            return new NotAdmitted(faults);
        }
        chain.mustBeOpen();
        OrganisationId brand = patron.orElseThrow().party().tenant();
        if (form.reference().isEmpty()) {
            PartnerNames names = PartnerNames.of(brand, form);
            return requests.create(
                            brand,
                            names.organisation(),
                            names.login(),
                            Preset.named(form.kind()).orElseThrow().roles())
                    .map(created -> admit(
                            patron.get(),
                            created.organisation(),
                            names.shown(),
                            form,
                            Optional.of(created.token())
                                    .filter(token -> !form.login().isEmpty())))
                    .orElseGet(() -> new NotAdmitted("name", "apply.name-taken"));
        }
        Optional<Organisation> known = requests.byReference(form.reference());
        if (known.isEmpty() || !requests.isAdmissible(brand, known.get().id())) {
            return new NotAdmitted(
                    "reference", known.isEmpty() ? "partners.reference-unknown" : "tiers.admitted-already");
        }
        requests.ask(brand, known.get().id());
        return admit(patron.get(), known.get(), known.get().name(), form, Optional.empty());
    }

    List<FieldFault> faults(Patron patron, PartnerForm form) {
        if (patrons.isBrandSuspended(patron)) {
            return List.of(FieldFault.of("", Suspension.REFUSAL));
        }
        List<FieldFault> faults = new ArrayList<>();
        if (form.reference().isEmpty()) {
            PartnerNames names = PartnerNames.of(patron.party().tenant(), form);
            requests.againstName(patron.party().tenant(), names.organisation())
                    .ifPresent(key -> faults.add(FieldFault.of("name", key)));
            requests.againstLogin(names.login())
                    .filter(key -> !form.login().isEmpty() || faults.isEmpty())
                    .ifPresent(key -> faults.add(FieldFault.of("login", key)));
        } else {
            requests.againstNumber(patron.party().tenant())
                    .ifPresent(key -> faults.add(FieldFault.of("reference", key)));
        }
        faults.addAll(patron.faults(form));
        return faults;
    }

    private Outcome admit(Patron patron, Organisation partner, String name, PartnerForm form, Optional<String> token) {
        AdmissionEntries.Written written = entries.write(patron, partner, name, form);
        requests.admitted(patron.party().tenant(), partner.id());
        log.record(patrons.user(), SecurityEvent.Kind.PARTNER_ADMITTED, name);
        return new Admitted(name, written.party(), written.submission(), token);
    }

    /** A new link for the first account of a partner that this organisation created; empty once that has an account. */
    public Optional<String> renewLink(String party) {
        return patrons.all().isEmpty() ? Optional.empty() : requests.renewLink(party);
    }
}
