package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportWithAttachments;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.pdf.PdfTimeoutException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Creates the PDF of a report for a client that has the token of its status page. The PDF is not stored: the same report always gives the same
 * bytes.
 */
@ApplicationScoped
public class ProblemReportPdfService {
    private static final Logger LOG = Logger.getLogger(ProblemReportPdfService.class.getName());

    /** Most PDFs created at the same time; each one reads both fonts and fully uses a processor core. */
    private static final int AT_ONCE_MAX = 2;

    /** How long a request waits before the client is asked to try again later. */
    private static final long WAIT_MILLIS_MAX = 3_000;

    static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("report PDFs", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    public sealed interface Outcome permits Made, NotThere, Busy {}

    /** A PDF. */
    public record Made(byte[] pdf, String name) implements Outcome {
        public Made {
            pdf = pdf.clone();
        }

        @Override
        public byte[] pdf() {
            return pdf.clone();
        }
    }

    /** There is no report with this token. */
    public record NotThere() implements Outcome {}

    /** Too many PDFs are being created; the client should try again. */
    public record Busy() implements Outcome {}

    private final ProblemReportService problemReportService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final Clock clock;

    @Inject
    ProblemReportPdfService(
            ProblemReportService problemReportService, VerdictProofBuilder verdictProofBuilder, Clock clock) {
        this.problemReportService = problemReportService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.clock = clock;
    }

    public Outcome make(ReportPdfRequest wanted) {
        Optional<ReportWithAttachments> file = problemReportService.file(wanted.subject(), wanted.token());
        return file.isEmpty()
                ? new NotThere()
                : SLOTS.tryWork(() -> draw(file.get(), wanted)).orElseGet(Busy::new);
    }

    private Outcome draw(ReportWithAttachments file, ReportPdfRequest wanted) {
        try {
            byte[] pdf = new ProblemReportPdf(file, wanted, verdictProofBuilder.chainId()).draw(clock);
            return new Made(pdf, "jitrace-" + file.report().reference() + ".pdf");
        } catch (PdfTimeoutException slow) {
            LOG.log(Level.WARNING, "rendering a report PDF timed out", slow);
            return new Busy();
        }
    }
}
