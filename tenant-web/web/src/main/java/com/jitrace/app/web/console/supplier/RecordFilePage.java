package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.part.Supplying;
import com.jitrace.app.supply.registration.ImportingRecords;
import com.jitrace.app.supply.registration.RecordFault;
import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.table.ColumnReading;
import com.jitrace.app.text.Sentence;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.TableForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.model.SelectItem;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets a supplier check, correct and register a file of parts. The import's id is in the address. */
@Named
@RequestScoped
public class RecordFilePage {
    private static final int FILE_BYTES_MAX = 4 * 1024 * 1024;

    private final Supplying supplying;
    private final ImportingRecords importing;
    private final Here here;
    private final Shell shell;
    private final PlaceField placeField;
    private final PlaceForm place = new PlaceForm();

    private @Nullable Part file;
    private boolean leaveOut;
    private boolean withDeviations;
    private ImportingRecords.@Nullable Outcome state;
    private @Nullable TableForm table;

    @Inject
    RecordFilePage(Supplying supplying, ImportingRecords importing, Here here, Shell shell, PlaceField placeField) {
        this.supplying = supplying;
        this.importing = importing;
        this.here = here;
        this.shell = shell;
        this.placeField = placeField;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
    }

    private String id() {
        return here.text("id");
    }

    public @Nullable String read() {
        byte[] bytes = new byte[0];
        if (file != null) {
            try (InputStream in = file.getInputStream()) {
                bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            } catch (IOException e) {
                return shell.refuse(shell.say("part.no-file"));
            }
        }
        ImportingRecords.Outcome result = importing.read(bytes);
        return result instanceof ImportingRecords.DryRun run
                ? "/console/partrecords.xhtml?id=" + run.id() + "&faces-redirect=true"
                : shell.refuse(((ImportingRecords.NotTaken) result).why().in(shell.text()));
    }

    /** Changes that were not looked at yet are shown first. */
    public @Nullable String commit() {
        if (!table().sent(here).isEmpty()) {
            return correct();
        }
        if (!placeField.accept(place)) {
            return null;
        }
        ImportingRecords.Outcome result =
                importing.commit(id(), new ImportingRecords.Wish(leaveOut, withDeviations, place.where()));
        return result instanceof ImportingRecords.NotTaken not
                ? shell.refuse(not.why().in(shell.text()))
                : "/console/partrecords.xhtml?id=" + id() + "&faces-redirect=true";
    }

    private Optional<ImportingRecords.Outcome> state() {
        if (state == null && !id().isEmpty()) {
            state = importing.look(id());
        }
        return Optional.ofNullable(state);
    }

    private Optional<ImportingRecords.DryRun> run() {
        return state().filter(ImportingRecords.DryRun.class::isInstance).map(ImportingRecords.DryRun.class::cast);
    }

    public boolean isRead() {
        return run().isPresent();
    }

    /** Each row counts once: in order, deviating, or faulty. */
    public String summary() {
        return run().map(one -> {
                    long marked = one.faults().stream()
                            .map(RecordFault::row)
                            .distinct()
                            .count();
                    int faulty = one.rows() - one.good();
                    return shell.say("part.file-summary", one.rows(), one.rows() - marked, marked - faulty, faulty);
                })
                .orElse("");
    }

    /** The receipt of a committed file, or "". */
    public String receipt() {
        if (!(state().orElse(null) instanceof ImportingRecords.Receipt one)) {
            return "";
        }
        // the job may have ended since the receipt was read
        return importing.isWritten(one) && importing.look(id()) instanceof ImportingRecords.Receipt last
                ? shell.say("part.file-written", last.done(), last.fileHash())
                : shell.say("part.file-receipt", one.done(), one.fileHash());
    }

    public TableForm table() {
        if (table == null) {
            table = run().map(one -> new TableForm(
                            one.notes().stream()
                                    .map(note -> note.in(shell.text()))
                                    .toList(),
                            one.columns(),
                            meanings(one.product()),
                            faults(one)))
                    .orElse(TableForm.NONE);
        }
        return table;
    }

    private List<SelectItem> meanings(String product) {
        return Stream.concat(
                        Stream.of("", "code", "serial", "lot", "certificate")
                                .map(field -> new SelectItem(
                                        field, shell.say("table.field." + (field.isEmpty() ? "none" : field)))),
                        supplying.offers().stream()
                                .filter(offer -> offer.part().product().equals(product))
                                .limit(1)
                                .flatMap(offer -> offer.part().specification().characteristics().stream())
                                .map(one -> new SelectItem(
                                        column(one.name(), one.unit()),
                                        column(one.name(), Characteristic.asDrawn(one.unit())))))
                .toList();
    }

    private static String column(String name, String unit) {
        return unit.isEmpty() ? name : name + " [" + unit + "]";
    }

    /** A fault of a whole column is named once. */
    private List<TableForm.FaultyCell> faults(ImportingRecords.DryRun run) {
        return run.faults().stream()
                .map(fault -> {
                    Pattern header = Pattern.compile("(?iu)" + Pattern.quote(fault.subject()) + "( ?[\\[(（].*)?");
                    int column = run.columns().stream()
                            .filter(one -> header.matcher(one.name()).matches())
                            .mapToInt(ColumnReading::index)
                            .findFirst()
                            .orElse(-1);
                    String advice = shell.say(
                            fault.textKey(),
                            fault.kind() == RecordFault.Kind.CODE_TWICE
                                    ? run.lines()
                                            .get(Integer.parseInt(fault.expected()) - 1)
                                            .toString()
                                    : Characteristic.asDrawn(fault.expected()));
                    return fault.kind() == RecordFault.Kind.UNKNOWN_CHARACTERISTIC
                                    || (fault.kind() == RecordFault.Kind.MISSING && column < 0)
                            ? new TableForm.FaultyCell(0, column, fault.subject(), "", advice)
                            : new TableForm.FaultyCell(
                                    run.lines().get(fault.row() - 1), column, fault.subject(), fault.value(), advice);
                })
                .distinct()
                .limit(TableForm.FAULTS_MAX)
                .toList();
    }

    public @Nullable String correct() {
        Optional<Sentence> refusal = importing.correct(id(), table().sent(here));
        return refusal.isPresent()
                ? shell.refuse(refusal.get().in(shell.text()))
                : "/console/partrecords.xhtml?id=" + id() + "&faces-redirect=true";
    }

    public PlaceForm getPlace() {
        return place;
    }

    public @Nullable Part getFile() {
        return file;
    }

    public void setFile(@Nullable Part file) {
        this.file = file;
    }

    public boolean isWithDeviations() {
        return withDeviations;
    }

    public void setWithDeviations(boolean withDeviations) {
        this.withDeviations = withDeviations;
    }

    public boolean isLeaveOut() {
        return leaveOut;
    }

    public void setLeaveOut(boolean leaveOut) {
        this.leaveOut = leaveOut;
    }
}
