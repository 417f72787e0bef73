package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.UncoveredRegion;
import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.Term;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.app.supply.registration.RecordFault.Kind;
import com.jitrace.app.table.ColumnReading;
import com.jitrace.app.table.Corrections;
import com.jitrace.app.table.Table;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Imports a file with records of up to 10,000 parts of one part number: a dry run shows the faults, then a job writes the records once, however
 * often the request is repeated.
 */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class ImportingRecords {
    private static final Duration DRY_RUN_KEPT = Duration.ofDays(30);

    /** Result of every step. */
    public sealed interface Outcome {}

    /**
     * What the file contains; nothing is written yet.
     *
     * @param good rows that can be written, including those with deviations
     * @param lines for each row, the number that a spreadsheet shows
     * @param notes how the file was read
     */
    public record DryRun(
            String id,
            String product,
            String fileHash,
            int rows,
            int good,
            List<RecordFault> faults,
            List<Integer> lines,
            List<Sentence> notes,
            List<ColumnReading> columns)
            implements Outcome {}

    /**
     * A job writes the records. Every repetition gets the same answer.
     *
     * @param done records written so far
     */
    public record Receipt(String id, String fileHash, String job, int done, List<Long> submissions)
            implements Outcome {}

    /** @param why says what to do */
    public record NotTaken(String code, Sentence why) implements Outcome {
        public NotTaken(String code) {
            this(code, Sentence.of(code));
        }
    }

    /** How to write the rows: without those that have faults, with those that deviate, and where the parts were made. */
    public record Wish(boolean leaveOut, boolean withDeviations, Optional<PlaceInput> where) {
        CanonicalJson json(String id) {
            CanonicalJson json = CanonicalJson.EMPTY
                    .with("import", id)
                    .with("leaveOut", leaveOut ? 1 : 0)
                    .with("withDeviations", withDeviations ? 1 : 0);
            return where.map(place -> json.with("region", place.region()).with("city", place.city()))
                    .orElse(json);
        }

        static Wish parse(CanonicalJson json) {
            return new Wish(
                    json.whole("leaveOut") == 1,
                    json.whole("withDeviations") == 1,
                    json.optionalText("region")
                            .flatMap(region -> PlaceInput.read(
                                    region, json.optionalText("city").orElse(""))));
        }

        boolean takes(CheckingFile.Good row) {
            return withDeviations || !row.deviates();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Commissioning commissioning;
    private final Assignments assignments;
    private final WritingRecords writing;
    private final Jobs jobs;

    @Inject
    ImportingRecords(
            UnitOfWork unitOfWork,
            Commissioning commissioning,
            Assignments assignments,
            WritingRecords writing,
            Jobs jobs) {
        this.unitOfWork = unitOfWork;
        this.commissioning = commissioning;
        this.assignments = assignments;
        this.writing = writing;
        this.jobs = jobs;
    }

    /** Reads a file: CSV or a workbook (XLSX). */
    public Outcome read(byte[] bytes) {
        SignedIn who = unitOfWork.user();
        return TableSlots.SLOTS.work(() -> read(who, bytes));
    }

    private Outcome read(SignedIn who, byte[] bytes) {
        RecordFile file;
        try {
            file = RecordFile.read(bytes);
        } catch (UnreadableTable e) {
            return new NotTaken("part.no-file", e.why());
        }
        Map<Code, IssuedItem> located = commissioning.locate(who.organisation(), CheckingFile.codes(file));
        Optional<IssuedItem> first = CheckingFile.codes(file).stream()
                .flatMap(code -> Optional.ofNullable(located.get(code)).stream())
                .findFirst();
        if (first.isEmpty()) {
            return new NotTaken("part.file-codes");
        }
        PartImport fresh = new PartImport(
                unitOfWork.newId(),
                first.get().productId(),
                Hash.over(bytes).hex(),
                assignments
                        .find(
                                who.organisation(),
                                first.get().brand(),
                                first.get().productId())
                        .map(assignment ->
                                file.readAs(assignment.specification().specification()))
                        .orElse(file),
                who.accountId(),
                unitOfWork.now());
        unitOfWork.inDatabaseOf(who.organisation(), session -> {
            session.persist(fresh);
            return true;
        });
        return dryRun(who, fresh);
    }

    /** The state of an import of this organisation. Imports of others give the same answer as ids that do not exist. */
    public Outcome look(String id) {
        SignedIn who = unitOfWork.user();
        return TableSlots.SLOTS.work(() -> find(who, id)
                .<Outcome>map(row -> row.isCommitted() ? receipt(row) : dryRun(who, row))
                .orElseGet(() -> new NotTaken("movements.unknown")));
    }

    /** Whether the job of a committed file has written all its records. */
    public boolean isWritten(Receipt receipt) {
        return jobs.find(receipt.job())
                .filter(job -> job.state() == Job.State.DONE)
                .isPresent();
    }

    /** Corrects a file that is not committed; returns why that is refused. */
    public Optional<Sentence> correct(String id, Corrections corrections) {
        OrganisationId own = unitOfWork.user().organisation();
        return TableSlots.SLOTS.work(() -> unitOfWork.inDatabaseOf(own, session -> {
            PartImport row = session.find(PartImport.class, Sql.ascii(id), LockModeType.PESSIMISTIC_WRITE);
            if (row == null || row.isCommitted()) {
                return Optional.of(Sentence.of("movements.unknown"));
            }
            try {
                row.corrected(RecordFile.of(corrections.of(row.file().table())));
                return Optional.empty();
            } catch (UnreadableTable e) {
                return Optional.of(e.why());
            }
        }));
    }

    /** Starts the job for the file. One fault prevents it, unless rows with faults are to be left out. */
    public Outcome commit(String id, Wish wish) {
        SignedIn who = unitOfWork.user();
        return TableSlots.SLOTS.work(() -> commit(who, id, wish));
    }

    private Outcome commit(SignedIn who, String id, Wish wish) {
        Optional<PartImport> found = find(who, id);
        if (found.isEmpty()) {
            return new NotTaken("movements.unknown");
        }
        CheckingFile.Result result = checkWithRegistered(who, found.get());
        boolean held =
                result.faults().stream().anyMatch(fault -> !fault.kind().isDeviation() || !wish.withDeviations());
        boolean nothing = result.good().stream().noneMatch(wish::takes);
        Optional<Assignment> assignment = assignment(who.organisation(), found.get());
        return unitOfWork.inDatabaseOf(who.organisation(), session -> {
            writing.alone(session);
            PartImport row = session.find(PartImport.class, id, LockModeType.PESSIMISTIC_WRITE);
            Optional<PartImport> earlier = earlier(session, row.commitKeyToBe());
            if (earlier.isPresent()) {
                return receipt(earlier.get());
            }
            if (held && !wish.leaveOut()) {
                return new NotTaken("movements.faults");
            }
            if (nothing) {
                return new NotTaken("movements.nothing");
            }
            Optional<UncoveredRegion> uncovered =
                    assignment.flatMap(one -> commissioning.uncovered(session, one.role(), wish.where()));
            if (uncovered.isPresent()) {
                return new NotTaken(
                        "part.region",
                        Sentence.of("part.region", uncovered.get().allowedCodes()));
            }
            Job job = jobs.start(
                    session,
                    new JobRequest(
                            CommittingRecords.KIND,
                            row.fileHash().substring(0, 12),
                            wish.json(id),
                            row.file().rows().size()));
            row.committedBy(job.id());
            return receipt(row);
        });
    }

    private static Optional<PartImport> earlier(Session session, String key) {
        return session.createQuery("from PartImport i where i.commitKey = :key", PartImport.class)
                .setParameter("key", key)
                .uniqueResultOptional();
    }

    private static Receipt receipt(PartImport row) {
        return new Receipt(row.id(), row.fileHash(), row.jobId(), row.doneRows(), row.submissions());
    }

    private DryRun dryRun(SignedIn who, PartImport row) {
        CheckingFile.Result result = checkWithRegistered(who, row);
        Table table = row.file().table();
        List<Sentence> serials = unitOfWork.inDatabaseOf(
                who.organisation(), session -> RepeatedSerials.notes(session, row.productId(), table, result.good()));
        return new DryRun(
                row.id(),
                row.productId(),
                row.fileHash(),
                table.rows().size(),
                result.good().size(),
                result.faults(),
                table.lines(),
                Stream.concat(table.notes().stream(), serials.stream()).toList(),
                ColumnReading.of(table, header -> header));
    }

    /** The check, with an additional fault for every row whose part has a record already. */
    private CheckingFile.Result checkWithRegistered(SignedIn who, PartImport row) {
        CheckingFile.Result result = check(who.organisation(), row);
        List<PartRecord> records =
                result.good().stream().map(CheckingFile.Good::record).toList();
        java.util.Set<WritingRecords.Span> known = java.util.Set.copyOf(
                unitOfWork.inDatabaseOf(who.organisation(), session -> writing.registered(session, records)));
        List<CheckingFile.Good> good = new ArrayList<>();
        List<RecordFault> faults = new ArrayList<>(result.faults());
        for (CheckingFile.Good one : result.good()) {
            if (meets(known, one.record())) {
                faults.add(new RecordFault(one.row(), "code", one.record().subject(), Kind.REGISTERED_ALREADY, ""));
            } else {
                good.add(one);
            }
        }
        return new CheckingFile.Result(good, faults);
    }

    static boolean meets(java.util.Set<WritingRecords.Span> known, PartRecord record) {
        WritingRecords.Span span = WritingRecords.Span.of(record);
        return known.contains(span) || known.stream().anyMatch(one -> one.last() > one.first() && one.meets(span));
    }

    /** Checks every row against the part number's newest specification. */
    CheckingFile.Result check(OrganisationId self, PartImport row) {
        return check(self, row, assignment(self, row));
    }

    CheckingFile.Result check(OrganisationId self, PartImport row, Optional<Assignment> assignment) {
        RecordFile file = row.file();
        Map<Code, IssuedItem> located = commissioning.locate(self, CheckingFile.codes(file));
        return new CheckingFile(file, assignment, located).check();
    }

    /** The data for registering parts of the file's part number; empty when the organisation is not, or no longer, allowed to. */
    Optional<Assignment> assignment(OrganisationId self, PartImport row) {
        return CheckingFile.codes(row.file()).stream()
                .map(Code::ref)
                .distinct()
                .flatMap(ref -> commissioning.locateFirst(self, ref).stream())
                .filter(item -> item.productId().equals(row.productId()))
                .findFirst()
                .flatMap(item -> assignments.find(self, item.brand(), row.productId()));
    }

    private Optional<PartImport> find(SignedIn who, String id) {
        return id.matches("[0-9a-f]{32}")
                ? unitOfWork.inDatabaseOf(
                        who.organisation(), session -> Optional.ofNullable(session.find(PartImport.class, id)))
                : Optional.empty();
    }

    /** A file that was checked and never registered is deleted. */
    @Produces
    static Term term() {
        return new Term(
                "part_import", List.of("id"), "created_at", "commit_key IS NULL AND job_id IS NULL", DRY_RUN_KEPT);
    }
}
