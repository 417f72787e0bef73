package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Exports lists of codes. Such a list is a secret, so a user of the brand requests it and another one, an administrator, decides. A job then writes
 * the file, which can be downloaded with a link that works once ({@link CodeDownloadService}).
 */
@ApplicationScoped
public class CodeExportService implements ApprovalHandler {
    private static final Set<String> FORMATS = Set.of("csv", "print", "svg", "pdf", "zpl");

    public sealed interface Asking permits Asked, NotAsked {}

    /**
     * The request waits for a second person.
     *
     * @param codes number of requested codes
     * @param of number of codes in the batch
     */
    public record Asked(ApprovalRequest request, int codes, int of) implements Asking {}

    /**
     * No request was made.
     *
     * @param code key of the text that says what to do
     */
    public record NotAsked(String code, String argument) implements Asking {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final ApprovalService approvalService;
    private final JobService jobService;
    private final CurrentUser user;
    private final CodeBatchRepository codeBatchRepository;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;

    @Inject
    CodeExportService(
            Databases databases,
            ReadModelQueries readModelQueries,
            ApprovalService approvalService,
            JobService jobService,
            CurrentUser user,
            CodeBatchRepository codeBatchRepository,
            HiddenCodeRangeRepository hiddenCodeRangeRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.approvalService = approvalService;
        this.jobService = jobService;
        this.user = user;
        this.codeBatchRepository = codeBatchRepository;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
    }

    /**
     * Requests the codes of items first…last of a batch that is on the chain.
     *
     * @param named the format: "csv", a list with the hidden codes; "print", the same without them, for a printer; or labels as "svg", "pdf" or "zpl"
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Asking ask(BatchRef ref, String named, int first, int last) {
        String format = named.toLowerCase(Locale.ROOT);
        SignedInUser who = user.required();
        if (!FORMATS.contains(format)) {
            return new NotAsked("export.format", "");
        }
        CodeExport.Format kind = format.equals("print")
                ? CodeExport.Format.CSV
                : CodeExport.Format.valueOf(format.toUpperCase(Locale.ROOT));
        return databases.inTransaction(who.organisation(), () -> {
            Optional<CodeBatch> found = codeBatchRepository.find(ref);
            if (found.isEmpty() || readModelQueries.batch(ref).isEmpty()) {
                return new NotAsked("capture.unknown-batch", "");
            }
            CodeBatch batch = found.get();
            if (first < 0 || last < first || last >= batch.count()) {
                return new NotAsked("capture.range", "");
            }
            CodeExport export = new CodeExport(ref, kind, first, last, format.equals("csv"));
            if (kind.isDrawn() && export.count() > CodeExport.LABELS_PER_ZIP_MAX) {
                return new NotAsked("export.too-many-labels", String.format("%,d", CodeExport.LABELS_PER_ZIP_MAX));
            }
            return new Asked(
                    approvalService.ask(
                            new ApprovalRequestContent(CodeExport.KIND, ref.value(), export.json(batch.count()))),
                    export.count(),
                    batch.count());
        });
    }

    /** Requests all codes of a batch. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Asking askForAll(BatchRef ref, String format) {
        int last = databases.inTransaction(
                user.required().organisation(),
                () -> readModelQueries
                        .batch(ref)
                        .map(batch -> batch.count() - 1)
                        .orElse(0));
        return ask(ref, format, 0, last);
    }

    @Override
    public String kind() {
        return CodeExport.KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        CodeExport export = CodeExport.read(request.content());
        if (export.secret()) {
            hiddenCodeRangeRepository.add(export.ref(), export.first(), export.last());
        }
        Job job = jobService.start(new com.jitrace.app.organisation.job.JobRequest(
                CodeExport.KIND, export.ref().value(), request.content(), export.count()));
        return new Executed("job:" + job.id());
    }
}
