package com.jitrace.app.web.console.file;

import com.jitrace.app.consumer.campaign.VoucherImporter;
import com.jitrace.app.goods.catalogue.CatalogueImporter;
import com.jitrace.app.goods.catalogue.TranslationImporter;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.media.UploadedZipService;
import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.supply.registration.PartRecordImporter;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the uploaded file of {@code ?id=}: its preview, the progress of its job, or its receipt. */
@Named
@RequestScoped
public class FileImportPage {
    /** A person waits for so many rows. */
    private static final int ROWS_AT_ONCE_MAX = 500;

    private static final int LINES_NAMED_MAX = 10;

    private @Nullable ImportResult outcome;
    private @Nullable List<ImportPreviewForm.FaultLine> faults;
    private @Nullable List<Job> job;
    private @Nullable PlaceForm place;
    private Optional<Job> archiveJob = Optional.empty();
    private boolean leaveOut;
    private boolean withDeviations;

    private final FileImportService fileImportService;
    private final JobService jobService;
    private final PlaceField placeField;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final UploadedZipService uploadedZipService;

    @Inject
    FileImportPage(
            FileImportService fileImportService,
            JobService jobService,
            PlaceField placeField,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            UploadedZipService uploadedZipService) {
        this.uploadedZipService = uploadedZipService;
        this.fileImportService = fileImportService;
        this.jobService = jobService;
        this.placeField = placeField;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    static String address(String id) {
        return "/console/file.xhtml?id=" + id;
    }

    static String redirect(String id) {
        return address(id) + "&faces-redirect=true";
    }

    private ImportResult outcome() {
        if (outcome == null) {
            outcome = waitingForArchive().orElseGet(this::look);
        }
        return outcome;
    }

    /** Like a file whose job runs, because its rows cannot be checked before its ZIP file is unpacked. */
    private Optional<ImportResult> waitingForArchive() {
        Optional<StagedFile> staged = fileImportService.find(pageAddress.text("id"));
        archiveJob = staged.flatMap(
                file -> uploadedZipService.unpacking(file.options().text(UploadedZip.OPTION)));
        return archiveJob
                .flatMap(any -> staged)
                .map(file -> new ImportResult.Receipt(file, true, List.of(), List.of()));
    }

    private ImportResult look() {
        return fileImportService.look(
                pageAddress.text("id"),
                new ImportFileCheck.Window((pageNumber() - 1) * ListQuery.PAGE_ROWS_MAX, ListQuery.PAGE_ROWS_MAX));
    }

    private int pageNumber() {
        return Math.min(pageAddress.pageNumber(), Integer.MAX_VALUE / ListQuery.PAGE_ROWS_MAX);
    }

    private Optional<StagedFile> file() {
        return switch (outcome()) {
            case ImportResult.Preview preview -> Optional.of(preview.file());
            case ImportResult.Receipt receipt -> Optional.of(receipt.file());
            case ImportResult.Refused refused -> Optional.empty();
            case ImportResult.Unknown unknown -> Optional.empty();
        };
    }

    /** "" for an unknown file. */
    public String kind() {
        return file().map(StagedFile::kind).orElse("");
    }

    public String title() {
        return file().map(file -> consolePageContext.say(
                        "import.title",
                        consolePageContext.say(
                                file.kind().equals(MovementImporter.KIND)
                                        ? ImportUploadBean.actKey(file.options().text(MovementImporter.ACT))
                                        : "import.kind." + file.kind())))
                .orElseGet(() -> consolePageContext.say("movements.title"));
    }

    /** The page that lists what the file is about. */
    public String listPage() {
        return switch (kind()) {
            case CatalogueImporter.KIND -> "products";
            case MovementImporter.KIND -> consolePageContext.goodsPage();
            case TranslationImporter.KIND -> "brand";
            case VoucherImporter.KIND -> "aftersales";
            case PackingLineImporter.KIND -> "pack";
            case PartRecordImporter.KIND -> "partrecords";
            case SupplierSheetImporter.KIND -> "suppliers";
            case WastedLabelImporter.KIND -> "printing";
            case "" -> "home";
            default -> kind();
        };
    }

    public String listAddress() {
        return "/console/" + listPage() + ".xhtml"
                + file().map(file -> file.options()
                                .text(
                                        file.kind().equals(WastedLabelImporter.KIND)
                                                ? WastedLabelImporter.ORDER
                                                : VoucherImporter.CAMPAIGN))
                        .filter(id -> !id.isEmpty())
                        .map(id -> "?id=" + pageAddress.encoded(id))
                        .orElse("");
    }

    public String uploadAddress() {
        return kind().equals(MovementImporter.KIND)
                ? "/console/import.xhtml"
                : listAddress() + (listAddress().contains("?") ? "&" : "?") + "open=import";
    }

    public boolean isOpen() {
        return outcome() instanceof ImportResult.Preview;
    }

    public boolean isRunning() {
        return outcome() instanceof ImportResult.Receipt receipt && !receipt.isRecorded();
    }

    public boolean isUnpacking() {
        return isRunning() && archiveJob.isPresent();
    }

    /** Reads a running job again after the page has taken its stamp, so that an end in between is not missed. Returns "". */
    public String follow() {
        if (isRunning()) {
            outcome = null;
            job = null;
        }
        return "";
    }

    public ImportPreviewForm preview() {
        return new ImportPreviewForm(
                outcome() instanceof ImportResult.Preview preview
                        ? preview.check()
                        : ImportFileCheck.of(MappedTable.EMPTY, ImportOptions.NONE),
                consolePageContext.text());
    }

    public List<ImportPreviewForm.FaultLine> faults() {
        if (faults == null) {
            faults = preview().faults();
        }
        return faults;
    }

    public boolean canLeaveOut() {
        return outcome() instanceof ImportResult.Preview preview
                && preview.canLeaveOut()
                && !preview.check().isGood()
                && preview.check().faultOfFile().isEmpty();
    }

    public boolean canCommit() {
        return isOpen() && (preview().check().isGood() || canLeaveOut());
    }

    public int pages() {
        return Math.ceilDiv(preview().check().rowCount(), ListQuery.PAGE_ROWS_MAX);
    }

    /** The last one that was started for the file, if any. */
    public List<Job> job() {
        if (job == null) {
            job = (isUnpacking() ? archiveJob : file().flatMap(file -> jobService.find(file.job())))
                    .stream().toList();
        }
        return job;
    }

    /** Why the file is open again, or "". */
    public String stopped() {
        return !isOpen() || job().isEmpty()
                ? ""
                : (consolePageContext.say(
                                        "import.job-ended", file().orElseThrow().recorded()) + " "
                                + consolePageContext.say(
                                        job().getFirst().reason(),
                                        job().getFirst().argument()))
                        .strip();
    }

    /** "" until the file is recorded. */
    public String receipt() {
        return outcome() instanceof ImportResult.Receipt receipt && receipt.isRecorded()
                ? consolePageContext.say(
                        kind().equals(MovementImporter.KIND) ? "movements.done" : "import.done." + kind(),
                        receipt.file().recorded())
                : "";
    }

    /** The sentence about the rows that the commit left out, or "". */
    public String leftOut() {
        List<Integer> lines = outcome() instanceof ImportResult.Receipt receipt ? receipt.leftOut() : List.of();
        return lines.isEmpty()
                ? ""
                : consolePageContext.say(
                        "movements.left-out",
                        lines.size(),
                        lines.stream()
                                .limit(LINES_NAMED_MAX)
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ", "", lines.size() > LINES_NAMED_MAX ? ", …" : "")));
    }

    private static ImportCorrections sent() {
        return ImportPreviewForm.sent(
                FacesContext.getCurrentInstance().getExternalContext().getRequestParameterMap());
    }

    public @Nullable String correct() {
        try {
            fileImportService.correct(pageAddress.text("id"), file -> sent());
            return redirect(pageAddress.encoded(pageAddress.text("id")));
        } catch (UnreadableTableException e) {
            return consolePageContext.refuse(e.fault().in(consolePageContext.text()));
        }
    }

    /** Corrections that were not looked at yet are shown first. */
    public @Nullable String commit() {
        if (!sent().isEmpty()) {
            return correct();
        }
        boolean parts = kind().equals(PartRecordImporter.KIND);
        if (parts && !placeField.accept(getPlace())) {
            return null;
        }
        ImportOptions options = parts
                ? ImportPlaceOption.of(getPlace().where()).with(PartRecordImporter.WITH_DEVIATIONS, withDeviations)
                : ImportOptions.NONE;
        outcome = fileImportService.commit(
                pageAddress.text("id"), options.with(ImportOptions.LEAVE_OUT, leaveOut), ROWS_AT_ONCE_MAX);
        if (outcome instanceof ImportResult.Refused refused) {
            outcome = null;
            return consolePageContext.refuse(refused.fault().in(consolePageContext.text()));
        }
        return redirect(file().map(StagedFile::id).orElse(""));
    }

    public PlaceForm getPlace() {
        if (place == null) {
            place = new PlaceForm();
            placeField.prefill(place);
        }
        return place;
    }

    public boolean isLeaveOut() {
        return leaveOut;
    }

    public void setLeaveOut(boolean leaveOut) {
        this.leaveOut = leaveOut;
    }

    public boolean isWithDeviations() {
        return withDeviations;
    }

    public void setWithDeviations(boolean withDeviations) {
        this.withDeviations = withDeviations;
    }
}
