package com.jitrace.app.channel.evidence;

import com.jitrace.app.channel.casefacts.CaseFactQueries;
import com.jitrace.app.channel.casework.CaseFile;
import com.jitrace.app.channel.casework.ReadingCases;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.report.ReportFile;
import com.jitrace.app.limit.Busy;
import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.pdf.Paper;
import com.jitrace.app.pdf.Photo;
import com.jitrace.app.pdf.TooSlow;
import com.jitrace.app.sync.chainstatus.PublicChainFacts;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Minute;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Creates the files of a case; each is entered in the security log. They are empty for an alert that does not exist. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class MakingEvidence {
    public static final int PROOFS_MAX = 10;

    private static final int AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 5_000;
    private static final Slots SLOTS = new Slots("case PDFs", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    private final ReadingCases cases;
    private final ItemProofs proofs;
    private final CurrentUser user;
    private final SecurityLog log;
    private final Clock clock;
    private final PublicChainFacts chain;
    private final EvidenceQueries evidenceQueries;
    private final ProblemReportRepository problemReportRepository;

    @Inject
    MakingEvidence(
            ReadingCases cases,
            ItemProofs proofs,
            CurrentUser user,
            SecurityLog log,
            Clock clock,
            PublicChainFacts chain,
            EvidenceQueries evidenceQueries,
            ProblemReportRepository problemReportRepository) {
        this.chain = chain;
        this.cases = cases;
        this.proofs = proofs;
        this.user = user;
        this.log = log;
        this.clock = clock;
        this.evidenceQueries = evidenceQueries;
        this.problemReportRepository = problemReportRepository;
    }

    /** The PDF. Throws {@link Busy} when too many are asked for at once, or the server is too slow to draw it. */
    public Optional<byte[]> read(long id, EvidenceChoice choice) {
        Optional<byte[]> pdf = cases.find(id).map(file -> SLOTS.work(() -> draw(file, choice)));
        pdf.ifPresent(made -> log.record(user.required(), SecurityEvent.Kind.EXPORT, "case-" + id + ".pdf"));
        return pdf;
    }

    /** The items as CSV. */
    public Optional<String> list(long id, Language language) {
        Optional<String> csv = cases.of(id, CaseFactQueries::items).map(items -> items.csv(Texts.in(language)));
        csv.ifPresent(made -> log.record(user.required(), SecurityEvent.Kind.EXPORT, "case-" + id + ".csv"));
        return csv;
    }

    private byte[] draw(CaseFile file, EvidenceChoice choice) {
        long id = file.alert().id();
        Texts text = Texts.in(choice.language());
        int validators = chain.network().validators().size();
        EvidenceFacts facts = cases.of(
                        id,
                        all -> new EvidenceFacts(
                                all.items(),
                                all.checks(),
                                all.seenItems(PROOFS_MAX),
                                reports(all, choice),
                                all.territory(text),
                                validators))
                .orElseThrow();
        List<Photo> photos = file.photos().stream()
                .filter(entry -> choice.photos().contains(entry.subject()))
                .flatMap(entry -> cases
                        .one(id, entry.subject())
                        .map(photo -> new Photo(
                                photo.jpeg(), (Minute.of(entry.at()) + " " + entry.words()).strip(), entry.in(text)))
                        .stream())
                .toList();
        try {
            return new EvidencePdf(user.required().organisationName(), file, facts, text)
                    .draw(photos, choice.notes(), proofs.of(user.required().organisation(), facts.seen(), text), clock);
        } catch (TooSlow slow) {
            throw new Busy(AT_ONCE_MAX, Paper.DRAWING_MILLIS_MAX);
        }
    }

    private List<ReportFile> reports(CaseFactQueries facts, EvidenceChoice choice) {

        return evidenceQueries.chosenReports(facts, choice).stream()
                .map(report -> problemReportRepository.fileOf(report))
                .toList();
    }
}
