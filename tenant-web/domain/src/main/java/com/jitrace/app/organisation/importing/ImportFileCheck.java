package com.jitrace.app.organisation.importing;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.limit.ProcessorTurns;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ColumnSample;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects what an {@link Importer} finds in a file. All rows are counted, but only those that will be shown are described. */
public final class ImportFileCheck {
    /** The code of the fault that each row of a repeated list of events has. */
    public static final String SENT_BEFORE = "SENT_BEFORE";

    /** The code of a question about a column. */
    static final String UNCLEAR = "table.column-unclear";

    private static final int FAULTS_MAX = 100_000;
    private static final int NOTES_OF_A_KIND_MAX = 5;

    /** The rows to describe. */
    public record Window(int offset, int rowsMax) {
        public static final Window NONE = new Window(0, 0);
    }

    public record ShownRow(int line, RowEffect effect, ImportRowChange change) {}

    private final MappedTable file;
    private final ImportOptions options;
    private final Window window;
    private final Optional<JobRun> job;
    private final List<FieldFault> faults = new ArrayList<>();
    private final Map<Integer, FieldFault> faultsOfValues = new HashMap<>();
    private final Map<Integer, ColumnChoices.Answer> offers = new HashMap<>();
    private final List<PackFinding> findings = new ArrayList<>();
    private final BitSet faultyLines = new BitSet();
    private final Set<Integer> unclearColumns = new HashSet<>();
    private final Set<Integer> markingColumns = new HashSet<>();
    private final Set<LocalisableMessage> notes = new LinkedHashSet<>();
    private final Map<RowEffect, Integer> counts = new EnumMap<>(RowEffect.class);
    private final Map<Integer, ShownRow> shown = new TreeMap<>();
    private final Map<String, String> facts = new HashMap<>();
    private Optional<FieldFault> commitFault = Optional.empty();

    ImportFileCheck(MappedTable file, ImportOptions options, Window window, Optional<JobRun> job) {
        this.file = file;
        this.options = options;
        this.window = window;
        this.job = job;
        faults.addAll(file.faults());
    }

    /** For a check that describes no rows. */
    public static ImportFileCheck of(MappedTable file, ImportOptions options) {
        return new ImportFileCheck(file, options, Window.NONE, Optional.empty());
    }

    public MappedTable file() {
        return file;
    }

    public ImportOptions options() {
        return options;
    }

    /** Whether a job repeats the check of a file that was accepted. */
    public boolean isInJob() {
        return job.filter(run -> !run.kind().equals(LargeImportService.JOB_KIND))
                .isPresent();
    }

    /** In a job that records the file, the check is the first half. */
    public void progress(int rowsChecked) {
        ProcessorTurns.OF_NODE.pause();
        job.ifPresent(run -> run.progress(isInJob() ? rowsChecked / 2 : rowsChecked, rowCount()));
    }

    /** The rows that have as many cells as the header; the others are reported as faults. */
    public List<FieldRow> wholeRows() {
        file.rows().filter(row -> !row.isWhole()).forEach(row -> fault(FieldFault.ofCellCount(row.line())));
        return file.rows().filter(FieldRow::isWhole).toList();
    }

    /** Makes an unused column with one of these headers a fault, until it is matched or left out on purpose. */
    public void askAbout(ColumnHeaderDictionary... headers) {
        Stream.of(headers).flatMap(file::undecided).forEach(this::askAbout);
    }

    private void askAbout(int column) {
        String cell = ColumnSample.of(file.table(), column).first();
        if (!cell.isEmpty() && unclearColumns.add(column)) {
            fault(FieldFault.of("", UNCLEAR, file.table().name(column), FieldFault.cut(file.shown(column, cell))));
        }
    }

    void offer(int column, ColumnChoices.Answer answer) {
        offers.put(column, answer);
    }

    /** What can be answered to a question about a column's values, besides matching it or leaving it out. */
    public Optional<ColumnChoices.Answer> offer(int column) {
        return Optional.ofNullable(offers.get(column));
    }

    /** A row keeps its first such fault, until the importer finds one, which says more about that kind of file. */
    void faultOfValue(FieldFault fault) {
        faultyLines.set(fault.line());
        faultsOfValues.putIfAbsent(fault.line(), masked(fault));
    }

    void addMarkingColumn(int column) {
        markingColumns.add(column);
    }

    /** Whether a column without a field keeps rows from being recorded. */
    public boolean marksRows(int column) {
        return markingColumns.contains(column) || file.choices().has(column, ColumnChoices.Answer.SKIP_ROWS);
    }

    public void markUnclear(int column) {
        unclearColumns.add(column);
    }

    public boolean isUnclear(int column) {
        return column >= 0 && (unclearColumns.contains(column) || file.isRepeated(column));
    }

    public void fault(FieldFault fault) {
        if (fault.line() > 0) {
            faultyLines.set(fault.line());
            faultsOfValues.remove(fault.line());
        }
        if (faults.size() < FAULTS_MAX || fault.line() == 0) {
            faults.add(
                    masked(fault.value().isEmpty() ? fault.withValue(file.cell(fault.line(), fault.field())) : fault));
        }
    }

    private FieldFault masked(FieldFault fault) {
        return file.has(fault.field()) ? fault.withValue(file.shown(file.column(fault.field()), fault.value())) : fault;
    }

    /** A fault that counts only at the commit, because it depends on what is chosen then. */
    public void faultOfCommit(FieldFault fault) {
        commitFault = Optional.of(fault);
    }

    /** A commit would only repeat the earlier answer, also for goods that have come back since. */
    void refuseAsSentBefore() {
        file.rows()
                .filter(row -> !hasFault(row.line()))
                .forEach(row -> fault(row.fault("", "movements.fault.SENT_BEFORE")
                        .withCode(SENT_BEFORE)
                        .withValue(row.text("code"))));
        counts.clear();
        shown.clear();
    }

    /** Only the first few with the same text are kept. */
    public void note(LocalisableMessage note) {
        if (notes.stream().filter(one -> one.key().equals(note.key())).count() < NOTES_OF_A_KIND_MAX) {
            notes.add(note);
        }
    }

    /** Industry packs' warnings and notes about the rows; they are notes of the file too. */
    public void addFindings(List<PackFinding> more) {
        findings.addAll(more);
        more.forEach(finding -> notes.add(LocalisableMessage.ofPack(finding.text())));
    }

    List<PackFinding> findings() {
        return List.copyOf(findings);
    }

    /** For a note that gives one example. */
    public void noteOnce(LocalisableMessage note) {
        if (notes.stream().noneMatch(one -> one.key().equals(note.key()))) {
            notes.add(note);
        }
    }

    /** Reports a row's effect, unless it has a fault already. */
    public void row(int line, RowEffect effect, Supplier<ImportRowChange> change) {
        if (hasFault(line)) {
            return;
        }
        counts.merge(effect, 1, Integer::sum);
        int place = file.table().row(line) - 1 - window.offset();
        if (place >= 0 && place < window.rowsMax()) {
            shown.put(line, new ShownRow(line, effect, change.get()));
        }
    }

    /** Reports a row that adds, changes or repeats a stored thing. */
    public void row(int line, boolean isNew, ImportRowChange change) {
        RowEffect onKnown = change.values().isEmpty() ? RowEffect.KEEP : RowEffect.CHANGE;
        row(line, isNew ? RowEffect.ADD : onKnown, () -> change);
    }

    /** Keeps a result that only this kind of file has, for its answer. */
    public void setFact(String name, Object value) {
        facts.put(name, value.toString());
    }

    public String fact(String name) {
        return facts.getOrDefault(name, "");
    }

    public boolean hasFault(int line) {
        return faultyLines.get(line);
    }

    public boolean isGood() {
        return faults.isEmpty() && faultsOfValues.isEmpty();
    }

    /** By line. */
    public List<FieldFault> faults() {
        return Stream.concat(faults.stream(), faultsOfValues.values().stream())
                .sorted(Comparator.comparingInt(FieldFault::line))
                .toList();
    }

    /** The first fault that leaving out rows cannot remove. */
    public Optional<FieldFault> faultOfFile() {
        return faults.stream().filter(fault -> fault.line() == 0).findFirst();
    }

    Optional<FieldFault> commitFault() {
        return commitFault;
    }

    /** The first row below the header is 1. */
    public List<Integer> faultyRows() {
        return faultyLines.stream().mapToObj(file.table()::row).toList();
    }

    public List<LocalisableMessage> notes() {
        return Stream.concat(file.notes().stream(), notes.stream()).toList();
    }

    public int rowCount() {
        return file.table().rows().size();
    }

    public int count(RowEffect effect) {
        return counts.getOrDefault(effect, 0);
    }

    public int rowsToRecord() {
        return count(RowEffect.ADD) + count(RowEffect.CHANGE);
    }

    public List<ShownRow> shown() {
        return List.copyOf(shown.values());
    }
}
