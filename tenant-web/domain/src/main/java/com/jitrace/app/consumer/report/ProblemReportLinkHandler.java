package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens a report in the open database for the consumer who made it, also after its erasure. */
@Dependent
class ProblemReportLinkHandler implements SecretLinkHandler<ProblemReport> {

    private final ProblemReportRepository problemReportRepository;

    @Inject
    ProblemReportLinkHandler(ProblemReportRepository problemReportRepository) {
        this.problemReportRepository = problemReportRepository;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.PROBLEM_REPORT;
    }

    @Override
    public Optional<ProblemReport> open(SecretLink link) {
        return problemReportRepository.find(link.subject());
    }
}
