package com.jitrace.app.channel.evidence;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.casefacts.AlertItemRangeQueries;
import com.jitrace.app.channel.casefacts.CaseFactReader;
import com.jitrace.app.channel.casework.CaseFile;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.report.ReportWithAttachments;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.pdf.PdfTimeoutException;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Creates the files of a case; each is entered in the security log. They are empty for an alert that does not exist. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class AlertEvidenceFileService {
    public static final int PROOFS_MAX = 10;

    private static final int AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 5_000;
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("case PDFs", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    private final CaseViewService caseViewService;
    private final ItemProofFileWriter itemProofFileWriter;
    private final CurrentUser user;
    private final SecurityLog log;
    private final Clock clock;
    private final PublicChainFacts chain;
    private final AlertItemRangeQueries alertItemRangeQueries;
    private final ProblemReportRepository problemReportRepository;
    private final CaseFactReader caseFactReader;

    @Inject
    AlertEvidenceFileService(
            CaseViewService caseViewService,
            ItemProofFileWriter itemProofFileWriter,
            CurrentUser user,
            SecurityLog log,
            Clock clock,
            PublicChainFacts chain,
            AlertItemRangeQueries alertItemRangeQueries,
            ProblemReportRepository problemReportRepository,
            CaseFactReader caseFactReader) {
        this.chain = chain;
        this.caseViewService = caseViewService;
        this.itemProofFileWriter = itemProofFileWriter;
        this.user = user;
        this.log = log;
        this.clock = clock;
        this.alertItemRangeQueries = alertItemRangeQueries;
        this.problemReportRepository = problemReportRepository;
        this.caseFactReader = caseFactReader;
    }

    /** The PDF. Throws {@link NoFreeSlotException} when too many are asked for at once, or the server is too slow to draw it. */
    public Optional<byte[]> read(long id, EvidencePdfOptions choice) {
        Optional<byte[]> pdf = caseViewService.find(id).map(file -> SLOTS.work(() -> draw(file, choice)));
        pdf.ifPresent(made -> log.record(user.required(), SecurityEvent.Kind.EXPORT, "case-" + id + ".pdf"));
        return pdf;
    }

    /** The items as CSV. */
    public Optional<String> list(long id, Language language) {
        Optional<String> csv = caseViewService.items(id).map(items -> items.csv(Texts.in(language)));
        csv.ifPresent(made -> log.record(user.required(), SecurityEvent.Kind.EXPORT, "case-" + id + ".csv"));
        return csv;
    }

    private byte[] draw(CaseFile file, EvidencePdfOptions choice) {
        long id = file.alert().id();
        Texts text = Texts.in(choice.language());
        int validators = chain.network().validators().size();
        long now = clock.millis();
        EvidenceFacts facts = caseViewService
                .of(
                        id,
                        alert -> new EvidenceFacts(
                                caseFactReader.items(alert, now),
                                caseFactReader.checks(alert, now),
                                alertItemRangeQueries.seenItems(alert, now, PROOFS_MAX),
                                reports(alert, now, choice),
                                caseFactReader.territory(alert, now, text),
                                validators))
                .orElseThrow();
        List<PdfPhoto> photos = file.photos().stream()
                .filter(entry -> choice.photos().contains(entry.subject()))
                .flatMap(entry -> caseViewService
                        .one(id, entry.subject())
                        .map(photo -> new PdfPhoto(
                                photo.jpeg(),
                                (MinuteFormat.of(entry.at()) + " " + entry.words()).strip(),
                                entry.in(text)))
                        .stream())
                .toList();
        try {
            return new EvidencePdf(user.required().organisationName(), file, facts, text)
                    .draw(
                            photos,
                            choice.notes(),
                            itemProofFileWriter.of(user.required().organisation(), facts.seen(), text),
                            clock);
        } catch (PdfTimeoutException slow) {
            throw new NoFreeSlotException(AT_ONCE_MAX, PdfDocument.DRAWING_MILLIS_MAX);
        }
    }

    private List<ReportWithAttachments> reports(Alert alert, long now, EvidencePdfOptions choice) {

        return alertItemRangeQueries.reportsAmong(alert, now, choice.reports(), EvidencePdfOptions.REPORTS_MAX).stream()
                .map(report -> problemReportRepository.fileOf(report))
                .toList();
    }
}
