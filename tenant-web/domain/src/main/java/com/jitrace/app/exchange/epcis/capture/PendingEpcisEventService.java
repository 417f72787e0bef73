package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.step.EpcisHoldReason;
import com.jitrace.app.exchange.epcis.step.NoMovementReason;
import com.jitrace.app.exchange.epcis.step.UnlistedCustomerGlnRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the documents whose events wait or were refused, and lets a person run them again or dismiss them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PendingEpcisEventService {
    /** Files of one delivery often come minutes apart. */
    private static final Duration EARLIER_EVENT_DUE = Duration.ofHours(1);

    /**
     * @param reasons the first few
     * @param customers the GLNs that no brand has listed
     */
    public record OpenDocument(
            EpcisCapture capture,
            int refused,
            boolean needsPerson,
            List<EpcisHoldReason> reasons,
            List<String> customers) {}

    private final UnitOfWork unitOfWork;
    private final WorkRunner runner;
    private final ChainAvailability chainAvailability;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private final PendingEpcisEventRepository pendingEpcisEventRepository;
    private final UnlistedCustomerGlnRepository unlistedCustomerGlnRepository;

    @Inject
    PendingEpcisEventService(
            UnitOfWork unitOfWork,
            WorkRunner runner,
            ChainAvailability chainAvailability,
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository epcisCaptureRepository,
            PendingEpcisEventRepository pendingEpcisEventRepository,
            UnlistedCustomerGlnRepository unlistedCustomerGlnRepository) {
        this.unitOfWork = unitOfWork;
        this.runner = runner;
        this.chainAvailability = chainAvailability;
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
        this.pendingEpcisEventRepository = pendingEpcisEventRepository;
        this.unlistedCustomerGlnRepository = unlistedCustomerGlnRepository;
    }

    private long overdueBefore() {
        return unitOfWork.now() - EARLIER_EVENT_DUE.toMillis();
    }

    /** The number of documents that need a person. */
    public long countTasks() {
        return unitOfWork.readOnly(() -> pendingEpcisEventRepository.countCapturesNeedingPerson(overdueBefore()));
    }

    /** Those that need a person first, then the newest. */
    public ListRows<OpenDocument> page(ListQuery query) {
        return unitOfWork
                .inTransaction(() -> pendingEpcisEventRepository.listCaptures(query, overdueBefore()))
                .load(some -> unitOfWork.inTransaction(
                        () -> some.stream().map(this::document).toList()));
    }

    private OpenDocument document(PendingEpcisEventRepository.ListedCapture listed) {

        return new OpenDocument(
                epcisCaptureRepository.read(listed.capture(), 1),
                listed.refused(),
                listed.urgent(),
                pendingEpcisEventRepository.reasons(listed.capture()),
                pendingEpcisEventRepository.unlistedSubjects(listed.capture()));
    }

    /** The GLNs that {@link #runAsSales} would take. */
    public List<String> unlistedCustomers(String capture) {
        return unitOfWork.inTransaction(() -> epcisCaptureRepository
                .numberOf(capture)
                .map(pendingEpcisEventRepository::unlistedSubjects)
                .orElse(List.of()));
    }

    /** Runs its open events in the signed-in user's name. False if it has none, or is running. */
    public boolean runAgain(String capture) {
        chainAvailability.mustBeOpen();
        return ifOpen(capture, this::reopen);
    }

    /** Makes its unlisted customers outside customers, and runs its open events again. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public boolean runAsSales(String capture) {
        chainAvailability.mustBeOpen();
        return ifOpen(capture, number -> {
            unlistedCustomerGlnRepository.add(pendingEpcisEventRepository.unlistedSubjects(number));
            reopen(number);
        });
    }

    private void reopen(long number) {
        epcisCaptureRepository.reopen(number, unitOfWork.user().accountId());
        runner.wakeAfterCommit(WorkKind.EPCIS);
    }

    /** Its waiting events stay stored and move nothing; refused ones are forgotten. */
    public boolean dismiss(String capture) {
        return ifOpen(capture, number -> {
            pendingEpcisEventRepository.delete(pendingEpcisEventRepository.refusedOf(number));
            pendingEpcisEventRepository.close(
                    pendingEpcisEventRepository.waitingOf(number),
                    false,
                    row -> List.of(NoMovementReason.DISMISSED.of(0)),
                    unitOfWork.now());
        });
    }

    private boolean ifOpen(String capture, Consumer<Long> work) {
        return unitOfWork.inTransaction(() -> {
            Optional<Long> number = captureJobRepository.lockIfOpen(capture);
            number.ifPresent(work);
            return number.isPresent();
        });
    }

    public List<String> outsideCustomers() {
        return unitOfWork.inTransaction(unlistedCustomerGlnRepository::all);
    }

    /** Later shipments to this GLN wait again. */
    public void forgetCustomer(String gln) {
        unitOfWork.inTransaction(() -> {
            unlistedCustomerGlnRepository.remove(gln);
            return true;
        });
    }
}
