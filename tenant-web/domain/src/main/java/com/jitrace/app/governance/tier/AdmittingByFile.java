package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FieldFile;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Spelling;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Admits the partners of a file as a job, because each gets a database. All rows are checked first, and partners that are there already are passed over. */
@ApplicationScoped
public class AdmittingByFile implements JobHandler {
    static final int ROWS_MAX = 100;
    private static final String KIND = "partners";

    private final UnitOfWork unitOfWork;
    private final Patrons patrons;
    private final AdmittingPartners admitting;
    private final ListingTiers tiers;
    private final Jobs jobs;

    @Inject
    AdmittingByFile(
            UnitOfWork unitOfWork, Patrons patrons, AdmittingPartners admitting, ListingTiers tiers, Jobs jobs) {
        this.unitOfWork = unitOfWork;
        this.patrons = patrons;
        this.admitting = admitting;
        this.tiers = tiers;
        this.jobs = jobs;
    }

    /** The only id of the outcome is that of the job; there is none when no partner is new. */
    @Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
    public ListOutcome start(String under, byte[] bytes) {
        Optional<Patron> patron = patrons.find(under);
        if (patron.isEmpty()) {
            return new ListOutcome.NotStored(List.of(patrons.whyNone()));
        }
        try {
            return start(patron.get(), FieldFile.read(bytes, ROWS_MAX, PartnerForm.HEADERS, List.of("name", "login")));
        } catch (UnreadableTable e) {
            return ListOutcome.NotStored.of(e);
        }
    }

    private ListOutcome start(Patron patron, FieldFile file) {
        Set<String> there = names(patron);
        Map<String, Integer> lines = new HashMap<>();
        List<FieldFault> faults = new ArrayList<>();
        List<Json> forms = new ArrayList<>();
        for (FieldFile.FieldRow row : file.rows()) {
            PartnerForm form = PartnerForm.of(row);
            if (!there.contains(form.name())) {
                admitting.faults(patron, form).forEach(fault -> faults.add(fault.inLine(row.line())));
                Stream.of("name " + Spelling.fold(form.name()), "login " + form.login())
                        .flatMap(key -> Stream.ofNullable(lines.putIfAbsent(key, row.line())))
                        .distinct()
                        .forEach(first -> faults.add(
                                FieldFault.of("name", "list.twice", first).inLine(row.line())));
                forms.add(form.json());
            }
        }
        if (!faults.isEmpty() || forms.isEmpty()) {
            return faults.isEmpty()
                    ? new ListOutcome.Stored(List.of(), 0, 0, file.notes())
                    : new ListOutcome.NotStored(faults);
        }
        CanonicalJson parameters =
                CanonicalJson.EMPTY.with("under", patron.id()).with("partners", new Json.Array(forms));
        Job job = unitOfWork.inOwnDatabase(session ->
                jobs.start(session, new JobRequest(KIND, String.valueOf(forms.size()), parameters, forms.size())));
        return new ListOutcome.Stored(List.of(job.id()), forms.size(), 0, file.notes());
    }

    private Set<String> names(Patron patron) {
        return tiers.all().stream()
                .filter(one -> one.brand().equals(patron.brand()))
                .map(ListingTiers.TierRow::name)
                .collect(Collectors.toSet());
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) {
        String under = run.parameters().text("under");
        Set<String> there = patrons.find(under).map(this::names).orElse(Set.of());
        List<Json> forms = ((Json.Array) run.parameters().get("partners").orElseThrow()).values();
        for (int done = 0; done < forms.size(); done++) {
            run.progress(done, forms.size());
            PartnerForm form = PartnerForm.parse((CanonicalJson) forms.get(done));
            if (!there.contains(form.name()) && admitting.admit(under, form) instanceof AdmittingPartners.NotAdmitted) {
                return new JobResult.NotDone("tiers.file-stopped", form.name());
            }
        }
        return new JobResult.Finished(Optional.empty(), "");
    }
}
