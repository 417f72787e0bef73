package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.movement.step.TableAct;
import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.organisation.upkeep.Term;
import com.jitrace.app.table.CsvLine;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Imports a file of movements: a dry run shows the faults, cells can be corrected one by one, and the file is committed once, however often the
 * request is repeated.
 */
@ApplicationScoped
public class ImportingMovements {
    private static final Duration DRY_RUN_KEPT = Duration.ofDays(30);

    public static final List<String> ACTS = TableAct.allWritten();

    /** Result of every step. */
    public sealed interface Outcome {}

    /**
     * What the file contains; nothing is recorded yet.
     *
     * @param good number of rows without a fault
     */
    public record DryRun(
            String id,
            String act,
            String fileHash,
            ImportFile file,
            int good,
            List<RowFault> faults,
            ImportPreview preview)
            implements Outcome {}

    /**
     * The file is recorded. Every repetition gets the same answer.
     *
     * @param again whether this answers an earlier commit
     * @param leftOut the lines of the file that were skipped for their faults
     * @param findings of packs; only the first answer has them
     */
    public record Receipt(
            String id,
            String act,
            String fileHash,
            int items,
            List<Long> submissions,
            boolean again,
            List<Integer> leftOut,
            List<PackFinding> findings)
            implements Outcome {}

    public record NotTaken(String code, Sentence why) implements Outcome {
        public NotTaken(String code) {
            this(code, Sentence.of(code));
        }
    }

    private final UnitOfWork unitOfWork;
    private final CommittingImport committing;
    private final SecurityLog log;
    private final CheckingImport checking;

    @Inject
    ImportingMovements(UnitOfWork unitOfWork, CommittingImport committing, SecurityLog log, CheckingImport checking) {
        this.unitOfWork = unitOfWork;
        this.committing = committing;
        this.log = log;
        this.checking = checking;
    }

    /** Reads a file and finds its columns by their names; the zone is that of times which name none. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Outcome read(String act, byte[] bytes, ZoneId zone) {
        SignedIn who = unitOfWork.user();
        if (!ACTS.contains(act) || act.equals("release") && !who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER)) {
            return new NotTaken("movements.no-act");
        }
        if (bytes.length > ImportFile.BYTES_MAX) {
            return new NotTaken(
                    "movements.too-large", ImportFile.KIND.tooLarge().why());
        }
        ImportFile file;
        try (Slots.Slot slot = TableSlots.SLOTS.take()) {
            file = ImportFile.read(bytes, zone);
        } catch (UnreadableTable e) {
            return new NotTaken("movements.no-file", e.why());
        }
        MovementImport fresh =
                new MovementImport(unitOfWork.newId(), act, Hash.over(bytes).hex(), who.accountId(), unitOfWork.now());
        fresh.keep(file);
        unitOfWork.inDatabaseOf(who.organisation(), session -> {
            session.persist(fresh);
            return true;
        });
        return checking.dryRun(fresh);
    }

    /** The state of an import of this organisation. Imports of others give the same answer as ids that do not exist. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Outcome look(String id) {
        return find(id).map(this::state).orElseGet(() -> new NotTaken("movements.unknown"));
    }

    /** The signed-in person's newest upload of the last day, unless that file is recorded: its time by its id. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Map<String, Long> unfinished() {
        SignedIn who = unitOfWork.user();
        return unitOfWork.inDatabaseOf(
                who.organisation(),
                Sql.of(
                        "SELECT id, created_at FROM (SELECT id, created_at, act, file_hash FROM movement_import"
                                + " WHERE created_by = ? AND created_at > ? ORDER BY created_at DESC LIMIT 1) n WHERE NOT EXISTS"
                                + " (SELECT 1 FROM movement_import c WHERE c.commit_key = CONCAT(n.act, ':', n.file_hash))",
                        who.accountId(),
                        unitOfWork.now() - Duration.ofDays(1).toMillis())::sums);
    }

    /** Assigns the fields to columns: field name to column number, counted from 0. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Outcome map(String id, Map<String, Integer> chosen) {
        Map<ImportFile.Field, Integer> columns = new TreeMap<>();
        for (Map.Entry<String, Integer> one : chosen.entrySet()) {
            Optional<ImportFile.Field> field = ImportFile.Field.named(one.getKey());
            if (field.isEmpty() || one.getValue() < 0 || one.getValue() >= ImportFile.COLUMNS_MAX) {
                return new NotTaken("movements.no-column");
            }
            columns.put(field.get(), one.getValue());
        }
        return change(id, file -> file.with(columns));
    }

    /** A new value for a cell; the first row is 1. */
    public record Cell(int row, String field, String value) {}

    /** Changes cells; those that the file does not have are left out. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Outcome mend(String id, List<Cell> cells) {
        if (cells.stream().anyMatch(cell -> ImportFile.Field.named(cell.field()).isEmpty())) {
            return new NotTaken("movements.no-column");
        }
        return change(id, before -> {
            ImportFile file = before;
            for (Cell cell : cells) {
                ImportFile.Field field = ImportFile.Field.named(cell.field()).orElseThrow();
                file = file.mended(cell.row(), field, cell.value());
            }
            return file;
        });
    }

    /**
     * The faulty rows as CSV with the problems; after the commit, the rows that it left out. The export is written to the security log, and a
     * spreadsheet cannot take any cell for a formula.
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Optional<String> badRows(String id, BiFunction<RowFault, ImportFile, String> say) {
        return find(id).map(row -> {
            ImportFile file = row.file();
            CheckingImport.Result result = checking.check(row);
            log.record(unitOfWork.user(), SecurityEvent.Kind.EXPORT, "bad-rows.csv " + row.fileHash());
            StringBuilder out = new StringBuilder(CsvLine.of(java.util.stream.Stream.concat(
                            file.header().stream(), java.util.stream.Stream.of("row", "problem", "suggestion"))
                    .toList()));
            Map<Integer, List<RowFault>> byRow = result.faults().stream()
                    .collect(Collectors.groupingBy(RowFault::row, TreeMap::new, Collectors.toList()));
            for (int number : row.isCommitted() ? row.leftOut() : byRow.keySet()) {
                List<RowFault> faults = byRow.getOrDefault(number, List.of());
                faults.forEach(fault -> out.append(badRow(file, number, say.apply(fault, file), fault.suggestion())));
                if (faults.isEmpty()) {
                    out.append(badRow(file, number, "", ""));
                }
            }
            return out.toString();
        });
    }

    /**
     * Records the rows.
     *
     * @param leaveOut whether rows with a fault are skipped; otherwise one fault prevents the commit
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Outcome commit(String id, boolean leaveOut) {
        return commit(unitOfWork.user(), id, leaveOut, session -> {});
    }

    /** @param first runs at the beginning of the transaction that records the rows */
    Outcome commit(SignedIn who, String id, boolean leaveOut, Consumer<Session> first) {
        Optional<MovementImport> found = find(id);
        if (found.isEmpty()) {
            return new NotTaken("movements.unknown");
        }
        Optional<Receipt> earlier = unitOfWork.inDatabaseOf(
                who.organisation(),
                session -> committing.earlier(session, found.get().commitKeyToBe(), true));
        if (earlier.isPresent()) {
            return earlier.get();
        }
        CheckingImport.Result result = checking.check(found.get());
        if (!result.faults().isEmpty() && !leaveOut) {
            return new NotTaken("movements.faults");
        }
        if (result.rows().accepted().isEmpty()) {
            return new NotTaken("movements.nothing");
        }
        return committing.commit(found.get(), result, first);
    }

    private static String badRow(ImportFile file, int number, String problem, String suggestion) {
        List<String> cells = new ArrayList<>(file.rows().get(number - 1));
        while (cells.size() < file.header().size()) {
            cells.add("");
        }
        cells.addAll(List.of(String.valueOf(number), problem, suggestion));
        return CsvLine.of(cells);
    }

    private Outcome change(String id, java.util.function.UnaryOperator<ImportFile> change) {
        Optional<MovementImport> changed =
                unitOfWork.inOwnDatabase(session -> find(session, id).map(row -> {
                    if (!row.isCommitted()) {
                        row.keep(change.apply(row.file()));
                    }
                    return row;
                }));
        return changed.map(this::state).orElseGet(() -> new NotTaken("movements.unknown"));
    }

    private Outcome state(MovementImport row) {
        return row.isCommitted() ? CommittingImport.receipt(row, true) : checking.dryRun(row);
    }

    private Optional<MovementImport> find(String id) {
        return unitOfWork.inOwnDatabase(session -> find(session, id));
    }

    private static Optional<MovementImport> find(Session session, String id) {
        return Optional.ofNullable(session.find(MovementImport.class, id));
    }

    /** A file that was checked and never recorded is deleted. */
    @Produces
    static Term term() {
        return new Term("movement_import", List.of("id"), "created_at", "commit_key IS NULL", DRY_RUN_KEPT);
    }
}
