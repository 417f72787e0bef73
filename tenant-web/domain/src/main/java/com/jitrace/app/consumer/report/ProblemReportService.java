package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.goods.media.ReencodedPhoto;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets a consumer report a problem without an account. */
@ApplicationScoped
public class ProblemReportService {
    public static final int PHOTOS_MAX = 3;
    public static final int CONTACT_CHARACTERS_MAX = 200;

    /** Most new reports of one organisation; when there are more, the consumer is asked to write to the brand directly. */
    private static final int NEW_MAX = 5_000;

    /** So that the holder of one code cannot fill the inbox. */
    static final int NEW_OF_ITEM_MAX = 100;

    /** So that one network fills neither the inbox nor a code's share of it. Many phones can share a network, so it is no handful. */
    static final int NEW_OF_SOURCE_MAX = 25;

    /** Of one organisation. Beyond it a report is taken with its words alone. */
    static final long STORED_BYTES_MAX = 2L << 30;

    private static final String REFERENCE_SIGNS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int REFERENCE_LENGTH = 10;

    public sealed interface Outcome permits Reported, NotReported {}

    /**
     * The report is stored.
     *
     * @param token the secret of the link with which the consumer can read the report's status
     */
    public record Reported(String reference, String token) implements Outcome {}

    /**
     * Nothing was stored.
     *
     * @param codes keys of the texts that say what to correct
     */
    public record NotReported(List<String> codes) implements Outcome {
        public NotReported {
            codes = List.copyOf(codes);
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ProblemReportRecipientFinder problemReportRecipientFinder;
    private final EventPublisher eventPublisher;
    private final Keyring keyring;
    private final RandomGenerator random;
    private final ProblemReportRepository problemReportRepository;
    private final SecretLinkService secretLinkService;
    private final ProblemReportLinkHandler problemReportLinkHandler;

    @Inject
    ProblemReportService(
            UnitOfWork unitOfWork,
            Databases databases,
            ProblemReportRecipientFinder problemReportRecipientFinder,
            EventPublisher eventPublisher,
            Keyring keyring,
            RandomGenerator random,
            ProblemReportRepository problemReportRepository,
            SecretLinkService secretLinkService,
            ProblemReportLinkHandler problemReportLinkHandler) {
        this.keyring = keyring;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.problemReportRecipientFinder = problemReportRecipientFinder;
        this.eventPublisher = eventPublisher;
        this.random = random;
        this.problemReportRepository = problemReportRepository;
        this.secretLinkService = secretLinkService;
        this.problemReportLinkHandler = problemReportLinkHandler;
    }

    /**
     * Stores a report from the source of this thread's request. Throws {@link com.jitrace.app.limit.NoFreeSlotException} when too many photos come at the same time.
     *
     * @param uploads up to three photos of up to 8 MB each, as they were uploaded
     * @param answered the verdict that the consumer saw
     */
    public Outcome report(
            ProblemReport.Subject subject,
            ProblemReportDescription words,
            List<byte[]> uploads,
            ReportedVerdict answered) {
        List<String> faults = new ArrayList<>(words.faults(uploads.size()));
        if (uploads.size() > PHOTOS_MAX) {
            faults.add("report.photos-many");
        }
        Optional<ProblemReportRecipientFinder.Brand> brand = problemReportRecipientFinder.presentBrand(subject);
        Optional<OrganisationId> reader =
                brand.map(ProblemReportRecipientFinder.Brand::id).or(problemReportRecipientFinder::operators);
        if (reader.isEmpty()) {
            faults.add("report.nobody");
        }
        if (!faults.isEmpty()) {
            return new NotReported(faults);
        }
        // last, because each photo takes memory and up to some seconds
        List<ReencodedPhoto> photos = uploads.stream()
                .flatMap(upload -> ReencodedPhoto.of(upload).stream())
                .toList();
        if (photos.size() < uploads.size()) {
            return new NotReported(List.of("report.photo-bad"));
        }

        ProblemReport report = new ProblemReport(
                new ProblemReport.Names(unitOfWork.newId(), reference()), subject, words, unitOfWork.now());
        brand.ifPresent(
                known -> known.item().ifPresentOrElse(report::concern, () -> report.concernProduct(known.productId())));
        return databases.inTransaction(reader.orElseThrow(), () -> {
            report.comeFrom(SourceNetwork.ofCaller().hash(keyring.derived(reader.orElseThrow())));
            return keep(report, photos, answered)
                    .<Outcome>map(code -> new NotReported(List.of(code)))
                    .orElseGet(() -> new Reported(
                            report.reference(),
                            secretLinkService
                                    .issue(new NewSecretLink(SecretLinkPurpose.PROBLEM_REPORT, report.id()))
                                    .secret()
                                    .reveal()));
        });
    }

    /** Reports that a label links to this foreign host, unless such a report is open. Returns whether the brand has one now. */
    public boolean reportLink(ProblemReport.Subject subject, String host, ReportedVerdict answered) {

        return problemReportRecipientFinder
                .presentBrand(subject)
                .filter(brand -> !databases
                                .inTransaction(brand.id(), () -> problemReportRepository.openLinkReports(subject, host))
                                .isEmpty()
                        || report(
                                        subject,
                                        new ProblemReportDescription(ProblemReportKind.FOREIGN_LINK, host, "", "", ""),
                                        List.of(),
                                        answered)
                                instanceof Reported)
                .isPresent();
    }

    /** Returns the key of a text when a limit is reached. */
    private Optional<String> keep(ProblemReport report, List<ReencodedPhoto> photos, ReportedVerdict answered) {

        long bytes = photos.stream().mapToLong(photo -> photo.jpeg().length).sum()
                + answered.bundle().length
                + answered.words().getBytes(StandardCharsets.UTF_8).length;
        boolean hasRoom = problemReportRepository.bytes() + bytes <= STORED_BYTES_MAX;
        if (problemReportRepository.count(ProblemReportStatus.NEW) >= NEW_MAX) {
            return Optional.of("report.full");
        } else if (problemReportRepository.newAboutTheSameCode(report) >= NEW_OF_ITEM_MAX) {
            return Optional.of("report.item-full");
        } else if (problemReportRepository.newFromTheSameSource(report) >= NEW_OF_SOURCE_MAX) {
            return Optional.of("report.network-full");
        } else if (!hasRoom && !photos.isEmpty()) {
            return Optional.of("report.photos-full");
        }
        report.takeUp(hasRoom ? bytes : 0);
        problemReportRepository.insert(report);
        if (hasRoom) {
            problemReportRepository.insertVerdict(report.id(), answered);
        }
        photos.forEach(photo -> problemReportRepository.insertPhoto(report.id(), photo.jpeg()));
        eventPublisher.publish(
                new ReportReceivedEvent(report.id(), report.words().kind().name()));
        return Optional.empty();
    }

    /** The report with this token about this code. */
    public Optional<ProblemReport> find(ProblemReport.Subject subject, String token) {
        return keeper(subject, token).flatMap(id -> databases.inTransaction(id, () -> open(token)));
    }

    /** Finds the report with this token, with its photos and the verdict of that time. */
    public Optional<ReportWithAttachments> file(ProblemReport.Subject subject, String token) {
        return keeper(subject, token)
                .flatMap(id -> databases.inTransaction(
                        id,
                        () -> open(token)
                                .filter(report -> !report.isErased())
                                .map(report -> problemReportRepository.fileOf(report))));
    }

    /** Stores how to contact the consumer; false when there is no such report, it is closed, or the contact is empty or too long. */
    public boolean reach(ProblemReport.Subject subject, String token, String contact, Language language) {
        String tidy = contact.strip();
        if (tidy.isEmpty() || tidy.length() > CONTACT_CHARACTERS_MAX) {
            return false;
        }
        return keeper(subject, token)
                .map(id -> databases.inTransaction(id, () -> {
                    Optional<ProblemReport> report =
                            open(token).filter(one -> one.status() != ProblemReportStatus.CLOSED && !one.isErased());
                    report.ifPresent(one -> one.reach(tidy, language));
                    return report.isPresent();
                }))
                .orElse(false);
    }

    /** Withdraws the report with this token and erases what the consumer sent; false when there is none. */
    public boolean erase(ProblemReport.Subject subject, String token) {
        return keeper(subject, token)
                .map(id -> databases.inTransaction(id, () -> {
                    List<String> ids =
                            open(token).map(ProblemReport::id).stream().toList();
                    problemReportRepository
                            .erase(ids, unitOfWork.now())
                            .ifPresent(closed -> eventPublisher.publish(closed));
                    return !ids.isEmpty();
                }))
                .orElse(false);
    }

    /** The organisation that has the report with this token, if any has. */
    private Optional<OrganisationId> keeper(ProblemReport.Subject subject, String token) {
        return problemReportRecipientFinder
                .brand(subject)
                .map(ProblemReportRecipientFinder.Brand::id)
                .filter(brand ->
                        databases.inTransaction(brand, () -> open(token).isPresent()))
                .or(problemReportRecipientFinder::operators);
    }

    private Optional<ProblemReport> open(String token) {
        return secretLinkService.open(token, problemReportLinkHandler);
    }

    private String reference() {
        StringBuilder reference = new StringBuilder(REFERENCE_LENGTH);
        for (int i = 0; i < REFERENCE_LENGTH; i++) {
            reference.append(REFERENCE_SIGNS.charAt(random.nextInt(REFERENCE_SIGNS.length())));
        }
        return reference.toString();
    }
}
