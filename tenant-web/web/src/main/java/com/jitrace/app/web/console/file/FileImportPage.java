package com.jitrace.app.web.console.file;

import com.jitrace.app.consumer.campaign.VoucherImporter;
import com.jitrace.app.goods.catalogue.CatalogueImporter;
import com.jitrace.app.goods.catalogue.TranslationImporter;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.goods.recording.ImportPlaceOption;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.LargeImportService;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.supply.registration.PartRecordImporter;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the uploaded file of {@code ?id=}: its preview, the progress of its job, or its receipt. */
@Named
@RequestScoped
public class FileImportPage {
    /** More rows are recorded by a job. */
    private static final int ROWS_AT_ONCE_MAX = 500;

    private static final int LINES_NAMED_MAX = 10;

    private @Nullable FileImportState state;
    private @Nullable List<Job> job;
    private @Nullable PlaceForm place;

    private boolean leaveOut;
    private boolean withDeviations;

    private final FileImportService fileImportService;
    private final JobService jobService;
    private final PlaceField placeField;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final FileUploadService fileUploadService;
    private final LargeImportService largeImportService;
    private final FileImportStateReader fileImportStateReader;

    @Inject
    FileImportPage(
            FileImportService fileImportService,
            JobService jobService,
            PlaceField placeField,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            FileUploadService fileUploadService,
            LargeImportService largeImportService,
            FileImportStateReader fileImportStateReader) {
        this.fileUploadService = fileUploadService;
        this.largeImportService = largeImportService;
        this.fileImportStateReader = fileImportStateReader;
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

    private String id() {
        return pageAddress.text("id");
    }

    private LargeImportCheckJob.View view() {
        return new LargeImportCheckJob.View(
                Math.min(pageAddress.pageNumber(), Integer.MAX_VALUE / ListQuery.PAGE_ROWS_MAX),
                consolePageContext.text().language());
    }

    private FileImportState state() {
        if (state == null) {
            state = fileImportStateReader.read(id(), view(), !pageAddress.isRenewal());
        }
        return state;
    }

    private Optional<StagedFile> file() {
        return switch (state()) {
            case FileImportState.Waiting waiting -> Optional.of(waiting.file());
            case FileImportState.Unchecked unchecked -> Optional.of(unchecked.file());
            case FileImportState.Open open -> Optional.of(open.file());
            case FileImportState.Committed committed ->
                Optional.of(committed.receipt().file());
            case FileImportState.Unknown unknown -> Optional.empty();
        };
    }

    private Optional<ImportResult.Receipt> recorded() {
        return state() instanceof FileImportState.Committed committed
                ? Optional.of(committed.receipt()).filter(ImportResult.Receipt::isRecorded)
                : Optional.empty();
    }

    /** Returns "" for an unknown file. */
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
        return state() instanceof FileImportState.Open;
    }

    public boolean isUnchecked() {
        return state() instanceof FileImportState.Unchecked;
    }

    public boolean isRunning() {
        return state() instanceof FileImportState.Waiting
                || (state() instanceof FileImportState.Committed && recorded().isEmpty());
    }

    /** The sentence about the running job. */
    public String progress() {
        return consolePageContext.say(
                state() instanceof FileImportState.Waiting waiting
                        ? (waiting.job().kind().equals(LargeImportService.JOB_KIND)
                                ? "import.checking"
                                : "archive.unpacking")
                        : "import.job");
    }

    /** Reads a running job again after the page has taken its stamp, so that an end in between is not missed. Returns "". */
    public String follow() {
        if (isRunning()) {
            state = null;
            job = null;
        }
        return "";
    }

    public ImportPreview preview() {
        return state() instanceof FileImportState.Open open ? open.preview() : ImportPreview.NONE;
    }

    /** Why a job could not read, check or commit a large file, or "". */
    public String refusal() {
        if (state() instanceof FileImportState.Unchecked unchecked) {
            return unchecked.reason();
        }
        return state() instanceof FileImportState.Open open ? open.refusal() : "";
    }

    /** The sentence that dates a stored preview, or "". */
    public String checkedAt() {
        return state() instanceof FileImportState.Open open
                ? open.checkedAt()
                        .map(time -> consolePageContext.say("import.checked-at", consolePageContext.minute(time)))
                        .orElse("")
                : "";
    }

    public boolean canCommit() {
        return preview().good() || preview().canLeaveOut();
    }

    public int pages() {
        return Math.ceilDiv(preview().rows(), ListQuery.PAGE_ROWS_MAX);
    }

    /** The job that the page waits for, or else the last one that was started to record the file. */
    public List<Job> job() {
        if (job == null) {
            job = state() instanceof FileImportState.Waiting waiting
                    ? List.of(waiting.job())
                    : file().flatMap(file -> jobService.find(file.job())).stream()
                            .toList();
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

    /** Returns "" until the file is recorded. */
    public String receipt() {
        return recorded()
                .map(receipt -> consolePageContext.say(
                        kind().equals(MovementImporter.KIND) ? "movements.done" : "import.done." + kind(),
                        receipt.file().recorded()))
                .orElse("");
    }

    /** The sentence about the rows that the commit left out, or "". */
    public String leftOut() {
        List<Integer> lines = recorded().map(ImportResult.Receipt::leftOut).orElse(List.of());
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

    private static Map<String, String> parameters() {
        return FacesContext.getCurrentInstance().getExternalContext().getRequestParameterMap();
    }

    /** Another encoding changes all cells, so it is applied without the other corrections. */
    public @Nullable String correct() {
        Optional<Charset> codePage = ImportPreviewForm.sentCodePage(parameters());
        try {
            if (codePage.isPresent()) {
                return redirect(pageAddress.encoded(fileUploadService.uploadAgain(id(), codePage.get())));
            }
            ImportCorrections corrections = ImportPreviewForm.sent(parameters());
            if (!corrections.isEmpty()) {
                fileImportService.correct(id(), file -> corrections);
            } else if (largeImportService.find(id()).isPresent()) {
                return checkAgain();
            }
            return redirect(pageAddress.encoded(id()));
        } catch (UnreadableTableException e) {
            return consolePageContext.refuse(e.fault().in(consolePageContext.text()));
        }
    }

    public String checkAgain() {
        return startJob(Optional.empty());
    }

    private String startJob(Optional<ImportOptions> commit) {
        largeImportService.start(id(), new LargeImportCheckJob.View(1, view().language()).json(), commit);
        return redirect(pageAddress.encoded(id()));
    }

    /** Corrections that were not looked at yet are shown first. */
    public @Nullable String commit() {
        if (!ImportPreviewForm.sent(parameters()).isEmpty()
                || ImportPreviewForm.sentCodePage(parameters()).isPresent()) {
            return correct();
        }
        boolean parts = kind().equals(PartRecordImporter.KIND);
        if (parts && !placeField.accept(getPlace())) {
            return null;
        }
        ImportOptions options = (parts
                        ? ImportPlaceOption.of(getPlace().where())
                                .with(PartRecordImporter.WITH_DEVIATIONS, withDeviations)
                        : ImportOptions.NONE)
                .with(ImportOptions.LEAVE_OUT, leaveOut);
        if (largeImportService.find(id()).isPresent()) {
            return startJob(Optional.of(options));
        }
        ImportResult outcome = fileImportService.commit(id(), options, ROWS_AT_ONCE_MAX);
        if (outcome instanceof ImportResult.Refused refused) {
            state = null;
            return consolePageContext.refuse(refused.fault().in(consolePageContext.text()));
        }
        return redirect(
                outcome instanceof ImportResult.Receipt receipt ? receipt.file().id() : "");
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
