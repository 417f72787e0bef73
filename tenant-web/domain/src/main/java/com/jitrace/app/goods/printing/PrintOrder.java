package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An order for the labels of some items of one batch.
 *
 * @param printer a partner's party, or "" when the brand prints itself
 */
public record PrintOrder(
        String id,
        OrganisationId brand,
        BatchRef ref,
        String product,
        ItemSet items,
        LabelDesign design,
        String lot,
        String printer,
        String printerName,
        String note,
        long orderedAt,
        Archive archive,
        Optional<WasteReport> report,
        boolean withdrawn,
        PrintState state) {
    /** Kind of the approval request and of the job. */
    static final String KIND = "labels.print";

    public static final int DOWNLOADS_MAX = 5;

    /** The usual way is WAITING → WRITING → READY → DOWNLOADED → REPORTED → CLOSED. */
    public enum PrintState {
        WAITING,
        DECLINED,
        WRITING,
        FAILED,
        READY,
        /** Never downloaded, and the files were deleted for their age or locked by a restore. */
        EXPIRED,
        DOWNLOADED,
        REPORTED,
        CLOSED,
        WITHDRAWN
    }

    /**
     * @param job "" before the approval
     * @param sha256 "" until it is written
     * @param keptUntil milliseconds since 1970; 0 when there is no file
     */
    public record Archive(
            LabelFormat format, int labelsPerFile, String job, String sha256, long keptUntil, int downloads) {}

    /** @param number from 1; each correction adds 1 */
    public record WasteReport(int number, ItemSet wasted, boolean accepted) {}

    public boolean hasHiddenCodes() {
        return design.has(LabelDesign.LabelPart.HIDDEN_CODE);
    }

    public ItemSet wasted() {
        return report.map(WasteReport::wasted).orElse(ItemSet.NONE);
    }

    /** Counted from 0. */
    public IndexSpan span() {
        List<ItemNumberRange> all = items.stretches();
        return new IndexSpan(all.getFirst().first(), all.getLast().last());
    }

    /** Whether this user, who can see the order, is on the side that downloads its files. */
    public boolean isPrintedBy(SignedInUser who) {
        return printer.isEmpty() == who.organisation().equals(brand);
    }

    /** Also after a withdrawal, so that the brand can cancel what its printer has got. */
    public boolean takesReport() {
        return !archive.sha256().isEmpty() && state != PrintState.CLOSED;
    }

    public boolean canReopen() {
        return Set.of(PrintState.FAILED, PrintState.EXPIRED, PrintState.DOWNLOADED)
                        .contains(state)
                && archive.downloads() < DOWNLOADS_MAX;
    }

    public boolean canWithdraw() {
        return !withdrawn && state != PrintState.CLOSED && state != PrintState.DECLINED;
    }

    JobRequest writing() {
        return new JobRequest(KIND, ref.value(), CanonicalJson.EMPTY.with("order", id), items.count());
    }
}
