package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Starts jobs, lists and cancels them, and gives out their files, each for the organisation to which they belong. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class JobService {
    /** Most jobs in one list. */
    public static final int ROWS_MAX = 200;

    public sealed interface Cancelling permits Cancelled, Stopping, Over, NotYours, NotFound {}

    /** The job had not started and is cancelled. */
    public record Cancelled() implements Cancelling {}

    /** The job is running and will stop soon, unless its final decision comes first. */
    public record Stopping() implements Cancelling {}

    /** The job has ended already. */
    public record Over() implements Cancelling {}

    /** Only the user who started the job and administrators can cancel it. */
    public record NotYours() implements Cancelling {}

    public record NotFound() implements Cancelling {}

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final WorkRunner runner;
    private final JobFolder folder;
    private final JobHandlerRegistry jobHandlerRegistry;
    private final SecurityLog log;
    private final JobRepository jobRepository;

    @Inject
    JobService(
            UnitOfWork unitOfWork,
            Databases databases,
            WorkRunner runner,
            JobFolder folder,
            JobHandlerRegistry jobHandlerRegistry,
            SecurityLog log,
            JobRepository jobRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.runner = runner;
        this.folder = folder;
        this.jobHandlerRegistry = jobHandlerRegistry;
        this.log = log;
        this.jobRepository = jobRepository;
    }

    /** Adds a job in a transaction of its own. */
    public Job startInOwnTransaction(JobRequest order) {
        return unitOfWork.inTransaction(() -> start(order));
    }

    /** The same with an uploaded file, which is moved to where each web node finds it. The job reads it at {@link JobRun#input}. */
    public Job startWithInput(JobRequest order, Path upload) {
        SignedInUser who = unitOfWork.user();
        String id = unitOfWork.newId();
        try {
            Files.move(upload, folder.input(who.organisation(), id));
            return unitOfWork.inTransaction(() -> add(id, who, order.withInput()));
        } catch (IOException e) {
            folder.delete(who.organisation(), id);
            throw new UncheckedIOException("the input of a job cannot be stored", e);
        } catch (RuntimeException e) {
            folder.delete(who.organisation(), id);
            throw e;
        }
    }

    /** Adds a job in the caller's transaction on the organisation's database; it starts after the commit. */
    public Job start(JobRequest order) {
        return startFor(unitOfWork.user(), order);
    }

    /** The same in the name of a user of the organisation in whose database the session works; the caller has checked the permission. */
    public Job startFor(SignedInUser who, JobRequest order) {
        return add(unitOfWork.newId(), who, order);
    }

    private Job add(String id, SignedInUser who, JobRequest order) {
        Job job = new Job(id, who, order, unitOfWork.now());
        if (order.total() <= jobHandlerRegistry.of(order.kind()).smallStepsMax()) {
            job.markSmall();
        }
        jobRepository.insert(job);
        runner.wakeAfterCommit(WorkKind.JOBS);
        if (job.isSmall()) {
            runner.wakeAfterCommit(WorkKind.SMALL_JOBS);
        }
        return job;
    }

    /** The organisation's jobs, newest first. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public List<Job> newest() {
        return unitOfWork.inTransaction(() -> jobRepository.newest(ROWS_MAX));
    }

    /** The same for one kind, after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public List<Job> newestOfKind(String kind, int offset) {
        return unitOfWork.inTransaction(() -> jobRepository.newestOfKind(kind, offset, ROWS_MAX));
    }

    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public Optional<Job> find(String id) {
        return ID.matcher(id).matches() ? unitOfWork.inTransaction(() -> jobRepository.find(id)) : Optional.empty();
    }

    /** Whether this user can cancel it. */
    public static boolean isCancellableBy(Job job, SignedInUser who) {
        boolean owner = job.createdBy().equals(who.accountId()) && !who.has(Role.AUDITOR);
        return owner || who.has(Role.BRAND_ADMIN) || who.has(Role.OPERATOR);
    }

    public Cancelling cancel(String id) {
        SignedInUser who = unitOfWork.user();
        if (!ID.matcher(id).matches()) {
            return new NotFound();
        }
        return databases.inTransaction(
                who.organisation(),
                () -> jobRepository
                        .lock(id)
                        .map(job -> isCancellableBy(job, who) ? cancel(job) : new NotYours())
                        .orElseGet(NotFound::new));
    }

    private Cancelling cancel(Job job) {
        if (job.isOver()) {
            return new Over();
        }
        if (job.state() == Job.State.RUNNING) {
            job.askToCancel();
            return new Stopping();
        }
        job.cancelled(unitOfWork.now());
        folder.deleteInput(unitOfWork.user().organisation(), job);
        jobHandlerRegistry.of(job.kind()).givenUp(job.parameters());
        return new Cancelled();
    }

    /** A result file that can be read. */
    public record Readable(Job.Result result, Path file) {}

    /** The file of a job, while it exists; the download is recorded in the security log. Secret files are not given out here. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public Optional<Readable> result(String id) {
        Optional<Readable> found = find(id).filter(job -> job.isResultFor(unitOfWork.user()))
                .flatMap(this::readable)
                .filter(readable -> !readable.result().secret());
        found.ifPresent(readable -> log.record(
                unitOfWork.user(), SecurityEvent.Kind.EXPORT, readable.result().name()));
        return found;
    }

    /** The secret file of a job of this kind, for the use case that made it and checks the permission by its own rules. */
    public Optional<Readable> secret(String kind, String id) {
        return find(id).filter(job -> job.kind().equals(kind))
                .flatMap(this::readable)
                .filter(readable -> readable.result().secret());
    }

    /** The same in the caller's transaction on the database of the job's organisation, which need not be the user's. */
    public Optional<Readable> secret(OrganisationId organisation, String id) {
        return jobRepository.find(id).flatMap(job -> readable(organisation, job));
    }

    private Optional<Readable> readable(Job job) {
        return readable(unitOfWork.user().organisation(), job);
    }

    private Optional<Readable> readable(OrganisationId organisation, Job job) {
        String name = job.resultFile();
        return job.result()
                .filter(result -> name != null && result.until() > unitOfWork.now())
                .map(result -> new Readable(result, folder.file(organisation, String.valueOf(name))));
    }
}
