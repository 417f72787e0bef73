package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.CheckedSteps;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.TableSlots;
import com.jitrace.app.table.UnreadableTable;
import com.jitrace.app.text.Sentence;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Takes in a line's file of items, cases and pallets. It is checked at once, and a job records all of it or nothing. */
@ApplicationScoped
public class PackingByFile implements JobHandler {
    public static final int BYTES_MAX = 10 << 20;

    private static final int FAULTS_MAX = 100;

    /** The job reports its progress after each portion. A portion ends only with a pallet, or with a case that is on none. */
    private static final int PORTION_ITEMS_MIN = 2_000;

    public sealed interface Outcome {}

    /** @param notes how the file was read */
    public record Started(Job job, int items, long cases, long pallets, List<Sentence> notes) implements Outcome {}

    /** @param faults the first ones of {@code count} */
    public record NotStarted(List<LineFault> faults, int count) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final CheckingPackings checking;
    private final RecordingMovements movements;
    private final Jobs jobs;

    @Inject
    PackingByFile(UnitOfWork unitOfWork, CheckingPackings checking, RecordingMovements movements, Jobs jobs) {
        this.unitOfWork = unitOfWork;
        this.checking = checking;
        this.movements = movements;
        this.jobs = jobs;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Outcome start(byte[] bytes, Optional<PlaceInput> where) {
        try (Slots.Slot slot = TableSlots.SLOTS.take()) {
            LineFile file = new LineFile(bytes);
            List<LineFault> faults = new ArrayList<>(file.faults());
            portions(file.items())
                    .forEach(portion ->
                            faults.addAll(checking.ofItems(portion, where).faults()));
            return faults.isEmpty()
                    ? start(file, where)
                    : new NotStarted(
                            faults.stream()
                                    .sorted(Comparator.comparingInt(LineFault::line))
                                    .limit(FAULTS_MAX)
                                    .toList(),
                            faults.size());
        } catch (UnreadableTable e) {
            return new NotStarted(
                    List.of(LineFault.of(0, e.why().key(), e.why().arguments().toArray())), 1);
        }
    }

    private Started start(LineFile file, Optional<PlaceInput> where) {
        List<PackedItem> items = file.items();
        String id = unitOfWork.newId();
        String content = items.stream().map(PackedItem::stored).collect(Collectors.joining("\n"));
        CanonicalJson parameters = CanonicalJson.EMPTY
                .with("file", id)
                .withText("region", where.map(PlaceInput::region))
                .withText("city", where.map(PlaceInput::city));
        Job job = unitOfWork.inOwnDatabase(session -> {
            Sql.of("INSERT INTO packing_file (id, content) VALUES (?, ?)", id, content)
                    .execute(session);
            return jobs.start(session, new JobRequest(kind(), String.valueOf(items.size()), parameters, items.size()));
        });
        return new Started(
                job,
                items.size(),
                items.stream().map(PackedItem::inCase).distinct().count(),
                items.stream()
                        .flatMap(item -> item.pallet().stream())
                        .distinct()
                        .count(),
                file.notes());
    }

    private static List<List<PackedItem>> portions(List<PackedItem> items) {
        List<List<PackedItem>> portions = new ArrayList<>();
        for (List<PackedItem> unit : items.stream()
                .collect(Collectors.groupingBy(PackedItem::outermost, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            if (portions.isEmpty() || portions.getLast().size() >= PORTION_ITEMS_MIN) {
                portions.add(new ArrayList<>());
            }
            portions.getLast().addAll(unit);
        }
        return portions;
    }

    @Override
    public String kind() {
        return "packing";
    }

    /** The rows are deleted in the transaction that records them, so a second start finds nothing to do. */
    @Override
    public JobResult run(JobRun run) {
        CanonicalJson parameters = run.parameters();
        Optional<PlaceInput> where =
                parameters.optionalText("region").map(region -> new PlaceInput(region, parameters.text("city")));
        List<PackedItem> items = unitOfWork
                .inOwnDatabase(Sql.of("SELECT content FROM packing_file WHERE id = ?", parameters.text("file"))::texts)
                .stream()
                .flatMap(String::lines)
                .map(PackedItem::ofStored)
                .toList();
        Set<String> before = unitOfWork.inOwnDatabase(session -> labelled(session, items));
        List<CheckedSteps> lists = new ArrayList<>();
        int done = 0;
        for (List<PackedItem> portion : portions(items)) {
            run.progress(done, items.size());
            CheckingPackings.Plan plan = checking.ofItems(portion, where);
            if (!plan.faults().isEmpty()) {
                return new JobResult.NotDone(
                        "line.file-outdated",
                        String.valueOf(plan.faults().getFirst().line()));
            }
            lists.addAll(plan.lists());
            done += portion.size();
        }
        List<Refusal> refusals = movements.recordAll(lists, session -> {
            run.passPointOfNoReturn(session);
            Optional<Refusal> overtaken = overtaken(session, items, before);
            deleteRows(session, parameters);
            return overtaken;
        });
        return refusals.isEmpty()
                ? new JobResult.Finished(Optional.empty(), "")
                : new JobResult.NotDone(
                        refusals.getFirst().code(), refusals.getFirst().subject());
    }

    /** A file that was sent twice has two jobs, which pass their checks side by side. They write in turn, and the second stops here. */
    private static Optional<Refusal> overtaken(Session session, List<PackedItem> items, Set<String> before) {
        Sql.of("SELECT id FROM packing_file FOR UPDATE").texts(session);
        return labelled(session, items).stream()
                .filter(number -> !before.contains(number))
                .findFirst()
                .map(number -> CheckingPackings.numberInUse(new Sscc(number)));
    }

    private static Set<String> labelled(Session session, List<PackedItem> items) {
        Set<String> cases = items.stream().map(item -> item.inCase().value()).collect(Collectors.toSet());
        return Set.copyOf(
                Sql.of("SELECT sscc FROM unit_label WHERE sscc IN (?)", cases).texts(session));
    }

    @Override
    public void givenUp(Session session, CanonicalJson parameters) {
        deleteRows(session, parameters);
    }

    private static void deleteRows(Session session, CanonicalJson parameters) {
        Sql.of("DELETE FROM packing_file WHERE id = ?", parameters.text("file")).execute(session);
    }
}
