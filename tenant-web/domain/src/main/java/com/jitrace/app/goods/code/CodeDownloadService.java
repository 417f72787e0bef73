package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRepository;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Lets the two people who requested and approved an export download its codes. Each download needs a link that works once and for a short time, and is recorded. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeDownloadService {

    /** The kind of the jobs that write set-up files for NFC tags, which list codes too. */
    public static final String TAG_FILE_KIND = "codes.tags";

    /** How long a link works. */
    public static final Duration LINK_VALID = Duration.ofMinutes(30);

    /** Most links for one export. */
    public static final int LINKS_MAX = 5;

    /** Most rows in one list. */
    public static final int ROWS_MAX = 200;

    private static final int TOKEN_BYTES = 32;
    private static final Set<Role> LINK_MAKERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER);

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
    private final SecurityLog log;
    private final JobService jobService;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final RandomGenerator random;
    private final CodeDownloadRepository codeDownloadRepository;
    private final JobRepository jobRepository;
    private final ApprovalService approvalService;

    @Inject
    CodeDownloadService(
            UnitOfWork unitOfWork,
            SecurityLog log,
            JobService jobService,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            RandomGenerator random,
            CodeDownloadRepository codeDownloadRepository,
            JobRepository jobRepository,
            ApprovalService approvalService) {
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.jobService = jobService;
        this.random = random;
        this.codeDownloadRepository = codeDownloadRepository;
        this.jobRepository = jobRepository;
        this.approvalService = approvalService;
    }

    public List<Job> exports() {
        return jobService.newest().stream()
                .filter(job -> job.kind().equals(CodeExport.KIND))
                .toList();
    }

    /** Creates a link to the file of an export. */
    public Linking link(String job) {
        RequestOrigin.requireRecentFactor();
        if (fileOf(job).isEmpty()) {
            return new NoExport();
        } else if (!isReaderOf(job)) {
            return new NotItsReader();
        }
        SignedInUser who = unitOfWork.user();
        AccessGrantor maker = accessGrantorValidityQueries.ofLink(who);
        byte[] secret = new byte[TOKEN_BYTES];
        random.nextBytes(secret);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        return unitOfWork.inDatabaseOf(who.organisation(), () -> {
            jobRepository.lock(job);
            long given = codeDownloadRepository.countLinks(job);
            if (given >= LINKS_MAX) {
                return new TooMany();
            }
            long expiresAt = unitOfWork.now() + LINK_VALID.toMillis();
            codeDownloadRepository.insert(new CodeDownloadLink(hash(token), job, maker, unitOfWork.now(), expiresAt));
            return new Linked(token, expiresAt);
        });
    }

    /** The file of a link, which cannot be used again; empty when the link was used, has expired, has ended with its account, is not for this user or does not exist. */
    public Optional<JobService.Readable> fetch(String token) {
        SignedInUser who = unitOfWork.user();
        String hash = hash(token);
        Optional<String> job = unitOfWork
                .inDatabaseOf(who.organisation(), () -> codeDownloadRepository.findCodeLink(hash))
                .filter(link -> accessGrantorValidityQueries.holdsLink(link.maker(), LINK_MAKERS))
                .map(CodeDownloadLink::jobId)
                .filter(this::isReaderOf);
        Optional<JobService.Readable> file = job.flatMap(this::fileOf);
        return file.filter(readable -> unitOfWork.inDatabaseOf(who.organisation(), () -> {
            CodeDownloadLink link = codeDownloadRepository.lockCodeLink(hash).orElseThrow();
            if (!link.worksAt(unitOfWork.now())) {
                return false;
            }
            link.used(unitOfWork.now());
            Job written = jobRepository.find(link.jobId()).orElseThrow();
            codeDownloadRepository.insert(
                    new CodeDownload(written.subject(), who, link.jobId(), readable.result(), unitOfWork.now()));
            log.recordInTransaction(
                    who, SecurityEvent.Kind.EXPORT, readable.result().name());
            return true;
        }));
    }

    /** The downloads, newest first. */
    public List<CodeDownload> downloads() {
        return downloads(0);
    }

    /** The same after the first {@code offset}. */
    public List<CodeDownload> downloads(int offset) {
        return unitOfWork.inTransaction(() -> codeDownloadRepository.list(offset, ROWS_MAX));
    }

    private boolean isReaderOf(String job) {
        return approvalService.hasTakenPart("job:" + job);
    }

    private Optional<JobService.Readable> fileOf(String job) {
        return jobService.secret(CodeExport.KIND, job).or(() -> jobService.secret(TAG_FILE_KIND, job));
    }

    private static String hash(String token) {
        return Hash.over(token.getBytes(StandardCharsets.UTF_8)).hex();
    }
}
