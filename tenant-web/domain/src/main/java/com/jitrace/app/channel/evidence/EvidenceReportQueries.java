package com.jitrace.app.channel.evidence;

import com.jitrace.app.channel.casefacts.CaseFactQueries;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Reads the reports that a person has chosen as evidence. */
@Dependent
class EvidenceReportQueries {

    private final ProblemReportRepository problemReportRepository;

    @Inject
    EvidenceReportQueries(ProblemReportRepository problemReportRepository) {
        this.problemReportRepository = problemReportRepository;
    }

    List<ProblemReport> chosenReports(CaseFactQueries facts, EvidencePdfOptions choice) {
        Sql chosen = facts.reports()
                .andIf(
                        true,
                        "r.id IN (?)",
                        choice.reports().stream().map(Sql::ascii).toList());
        return problemReportRepository.newest(chosen, EvidencePdfOptions.REPORTS_MAX);
    }
}
