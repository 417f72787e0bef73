package com.jitrace.app.goods.nfc;

import com.jitrace.app.goods.code.CodeDownloadService;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Gives items NFC tags. Their set-up file has codes and keys, so one person asks for it and an administrator approves. */
@ApplicationScoped
public class NfcTagService implements ApprovalHandler {
    public static final int ROWS_MAX = 200;

    static final int ITEMS_MAX = 100_000;

    public sealed interface Outcome {}

    public record Asked(String approval) implements Outcome {}

    public record NotAsked(MovementRefusal refusal) implements Outcome {}

    /**
     * Items for which a set-up file was written.
     *
     * @param id of the job that wrote it
     * @param tapped how many of the items have had a valid tap
     */
    public record TagRange(String id, GoodsSelection.Range items, long createdAt, boolean withdrawn, long tapped) {}

    private final UnitOfWork unitOfWork;
    private final CodeLookup codeLookup;
    private final ApprovalService approvalService;
    private final JobService jobService;
    private final NfcTagRangeRepository nfcTagRangeRepository;

    @Inject
    NfcTagService(
            UnitOfWork unitOfWork,
            CodeLookup codeLookup,
            ApprovalService approvalService,
            JobService jobService,
            NfcTagRangeRepository nfcTagRangeRepository) {
        this.unitOfWork = unitOfWork;
        this.codeLookup = codeLookup;
        this.approvalService = approvalService;
        this.jobService = jobService;
        this.nfcTagRangeRepository = nfcTagRangeRepository;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Outcome ask(GoodsSelection.Range items) {
        OrganisationId brand = unitOfWork.user().organisation();
        Optional<IssuedBatch> batch =
                codeLookup.findBatch(items.ref()).filter(first -> first.brand().equals(brand));
        if (batch.isEmpty()) {
            return new NotAsked(new MovementRefusal("", "capture.unknown-batch"));
        } else if (items.first() < 0
                || items.last() < items.first()
                || items.last() >= batch.get().batchCount()) {
            return new NotAsked(new MovementRefusal("", "capture.range"));
        }
        int count = items.span().count();
        if (count > ITEMS_MAX) {
            return new NotAsked(new MovementRefusal("", "tags.too-many").withArguments(ITEMS_MAX));
        }
        String ref = batch.get().ref().value();
        CanonicalJson content =
                CanonicalJson.EMPTY.with("batch", ref).with("count", count).with("first", items.first());
        return new Asked(unitOfWork.inTransaction(() -> approvalService
                .ask(new ApprovalRequestContent(kind(), ref, content))
                .id()));
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public ListRows<TagRange> page(ListQuery query) {

        return unitOfWork
                .inTransaction(() -> nfcTagRangeRepository.pageIds(query))
                .load(ids -> unitOfWork.inTransaction(() -> nfcTagRangeRepository.findAll(ids)));
    }

    /**
     * Stops the check of these tags, because they were never applied or their file has leaked. Files within the range have the same keys, and are
     * withdrawn too. False when the brand has no such range.
     */
    @Allowed(Role.BRAND_ADMIN)
    public boolean withdraw(String id) {
        RequestOrigin.requireRecentFactor();
        return unitOfWork.inTransaction(() -> {
            Optional<GoodsSelection.Range> items = nfcTagRangeRepository.itemsOf(id);
            items.ifPresent(range -> nfcTagRangeRepository.withdrawWithin(range, unitOfWork.now()));
            return items.isPresent();
        });
    }

    @Override
    public String kind() {
        return CodeDownloadService.TAG_FILE_KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        Job job = jobService.start(new JobRequest(
                kind(), request.subject(), request.content(), request.content().whole("count")));
        return new Executed("job:" + job.id());
    }
}
