package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.supply.trace.FaultImpactSummary;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Reads the quality notices that the signed-in organisation wrote or received. */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class QualityNoticeViewService {
    /** Most rows in one list. */
    public static final int ROWS_MAX = QualityNoticeRepository.ROWS_MAX;

    /**
     * A manufacturer for which the notice is meant.
     *
     * @param toldAt when it was delivered; 0 = not yet, because the manufacturer has not seen any of the goods so far
     */
    public record Told(String manufacturer, long toldAt) {}

    public record View(
            QualityNotice notice, QualityNoticeGoods goods, List<NoticeHandlingStep> steps, List<Told> told) {
        /** Its goods as the start of a trace. */
        public TraceOrigin origin() {
            return goods.origin(notice.about());
        }
    }

    private record Rows(
            QualityNotice notice,
            QualityNoticeGoods goods,
            List<NoticeHandlingStep> steps,
            List<NoticeDelivery> tellings) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final TraceService traceService;
    private final CurrentUser user;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    QualityNoticeViewService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            TraceService traceService,
            CurrentUser user,
            QualityNoticeRepository qualityNoticeRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.traceService = traceService;
        this.user = user;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /** Newest first. */
    public List<QualityNotice> all() {
        return all(0);
    }

    /** The same after the first {@code offset}. */
    public List<QualityNotice> all(int offset) {
        return databases.inTransaction(user.required().organisation(), () -> qualityNoticeRepository.all(offset));
    }

    public Optional<View> find(String id) {
        return databases
                .inTransaction(user.required().organisation(), () -> rows(id))
                .map(rows -> new View(
                        rows.notice(),
                        rows.goods(),
                        rows.steps(),
                        rows.tellings().stream().map(this::told).toList()));
    }

    /** What became of the recall of an open notice. */
    public QualityNoticeRecallState readRecall(QualityNotice notice) {
        return notice.state() == QualityNotice.State.RECALL_ASKED
                ? databases.inTransaction(user.required().organisation(), () -> qualityNoticeRepository.recall(notice))
                : QualityNoticeRecallState.NONE;
    }

    private Optional<Rows> rows(String id) {

        return qualityNoticeRepository
                .find(id)
                .map(notice -> new Rows(
                        notice,
                        qualityNoticeRepository.goods(notice),
                        qualityNoticeRepository.steps(notice),
                        qualityNoticeRepository.tellings(notice)));
    }

    private Told told(NoticeDelivery telling) {
        String name = organisationDirectory
                .find(telling.tenant())
                .map(Organisation::name)
                .orElse("");
        return new Told(name, telling.toldAt());
    }

    /** Where the goods of a notice are built in now, in numbers, as far as this organisation may see it. */
    public FaultImpactSummary reach(View view) {
        return traceService.readReach(view.origin());
    }

    /** The number of those that this organisation can still handle. */
    public long readOpenCount() {
        return databases.inTransaction(user.required().organisation(), qualityNoticeRepository::countOpen);
    }
}
