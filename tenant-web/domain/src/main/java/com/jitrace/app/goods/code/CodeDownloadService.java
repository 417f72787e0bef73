package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRepository;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets the two people who requested and approved an export download its codes. Each download needs a link that works once and for a short time, and is recorded. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeDownloadService {

    /** The kind of the jobs that write set-up files for NFC tags, which list codes too. */
    public static final String TAG_FILE_KIND = "codes.tags";

    /** Most links for one export. */
    public static final int LINKS_MAX = 5;

    /** Most rows in one list. */
    public static final int ROWS_MAX = 200;

    public sealed interface Linking permits Linked, TooMany, NotItsReader, NoExport {}

    /**
     * A link. The token cannot be shown again.
     *
     * @param token 43 characters of base64url
     * @param expiresAt milliseconds since 1970, UTC
     */
    public record Linked(String token, long expiresAt) implements Linking {}

    /** This export has used all its links; the codes must be requested again. */
    public record TooMany() implements Linking {}

    /** The user neither requested nor approved this export. */
    public record NotItsReader() implements Linking {}

    /** The brand has no such export, its file is not written yet, or the file was deleted because of its age. */
    public record NoExport() implements Linking {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecurityLog log;
    private final JobService jobService;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;

    private final CodeDownloadRepository codeDownloadRepository;
    private final JobRepository jobRepository;
    private final SecretLinkService secretLinkService;
    private final CodeDownloadLinkHandler codeDownloadLinkHandler;

    @Inject
    CodeDownloadService(
            UnitOfWork unitOfWork,
            Databases databases,
            SecurityLog log,
            JobService jobService,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            CodeDownloadRepository codeDownloadRepository,
            JobRepository jobRepository,
            SecretLinkService secretLinkService,
            CodeDownloadLinkHandler codeDownloadLinkHandler) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.log = log;
        this.jobService = jobService;

        this.codeDownloadRepository = codeDownloadRepository;
        this.jobRepository = jobRepository;

        this.secretLinkService = secretLinkService;
        this.codeDownloadLinkHandler = codeDownloadLinkHandler;
    }

    public List<Job> exports() {
        return exports(0);
    }

    /** The jobs that wrote exports, newest first, after the first {@code offset}. */
    public List<Job> exports(int offset) {
        return jobService.newestOfKind(CodeExport.KIND, offset);
    }

    /** Creates a link to the file of an export. */
    public Linking link(String job) {
        RequestOrigin.requireRecentFactor();
        if (fileOf(job).isEmpty()) {
            return new NoExport();
        } else if (!codeDownloadLinkHandler.isReaderOf(job)) {
            return new NotItsReader();
        }
        SignedInUser who = unitOfWork.user();
        AccessGrantor maker = accessGrantorValidityQueries.ofLink(who);

        return databases.inTransaction(who.organisation(), () -> {
            jobRepository.lock(job);
            long given = secretLinkService.count(SecretLinkPurpose.CODE_DOWNLOAD, job);
            if (given >= LINKS_MAX) {
                return new TooMany();
            }
            SecretLinkService.IssuedLink link =
                    secretLinkService.issue(maker.newLink(SecretLinkPurpose.CODE_DOWNLOAD, job));
            return new Linked(link.secret().reveal(), link.expiresAt());
        });
    }

    /** The file of a link, which cannot be used again; empty when the link was used, has expired, has ended with its account, is not for this user or does not exist. */
    public Optional<JobService.Readable> fetch(String token) {
        SignedInUser who = unitOfWork.user();
        return secretLinkService
                .openAt(who.organisation(), token, codeDownloadLinkHandler)
                .flatMap(link -> fileOf(link.subject())
                        .filter(file -> databases.inTransaction(who.organisation(), () -> use(link, who, file))));
    }

    private boolean use(SecretLink link, SignedInUser who, JobService.Readable file) {
        if (!secretLinkService.use(link)) {
            return false;
        }
        Job written = jobRepository.find(link.subject()).orElseThrow();
        codeDownloadRepository.insert(new CodeDownload(
                new BatchRef(written.subject()), who, link.subject(), file.result(), unitOfWork.now()));
        log.recordInTransaction(who, SecurityEvent.Kind.EXPORT, file.result().name());
        return true;
    }

    /** The downloads, newest first. */
    public List<CodeDownload> downloads() {
        return downloads(0);
    }

    /** The same after the first {@code offset}. */
    public List<CodeDownload> downloads(int offset) {
        return unitOfWork.inTransaction(() -> codeDownloadRepository.list(offset, ROWS_MAX));
    }

    private Optional<JobService.Readable> fileOf(String job) {
        return jobService.secret(CodeExport.KIND, job).or(() -> jobService.secret(TAG_FILE_KIND, job));
    }
}
