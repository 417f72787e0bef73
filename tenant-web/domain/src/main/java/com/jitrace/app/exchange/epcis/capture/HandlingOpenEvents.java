package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.step.EventHold;
import com.jitrace.app.exchange.epcis.step.OutsideCustomerRepository;
import com.jitrace.app.exchange.epcis.step.StoredOnly;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.hibernate.Session;

/** Shows the documents whose events wait or were refused, and lets a person run them again or dismiss them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class HandlingOpenEvents {
    public static final List<String> EXPORTED_TABLES = List.of("epcis_open", OutsideCustomerRepository.TABLE);

    private static final int REASONS_MAX = 5;

    /** Files of one delivery often come minutes apart. */
    private static final Duration EARLIER_EVENT_DUE = Duration.ofHours(1);

    /**
     * @param reasons the first few
     * @param customers the GLNs that no brand has listed
     */
    public record OpenDocument(
            Capture capture, int refused, boolean needsPerson, List<EventHold> reasons, List<String> customers) {}

    private final UnitOfWork unitOfWork;
    private final WorkRunner runner;
    private final ChainAvailability chainAvailability;

    @Inject
    HandlingOpenEvents(UnitOfWork unitOfWork, WorkRunner runner, ChainAvailability chainAvailability) {
        this.unitOfWork = unitOfWork;
        this.runner = runner;
        this.chainAvailability = chainAvailability;
    }

    private Sql needsPerson() {
        return Sql.of(
                "(cause IN ('REFUSED', 'PERSON', 'UNLISTED') OR cause = 'EARLIER_EVENT' AND held_at < ?)",
                unitOfWork.now() - EARLIER_EVENT_DUE.toMillis());
    }

    /** The number of documents that need a person. */
    public long countTasks() {
        return unitOfWork.readDatabaseOf(
                unitOfWork.user().organisation(),
                Sql.of("SELECT COUNT(DISTINCT capture) FROM epcis_open WHERE NOT is_copy AND ?", needsPerson())
                        ::number);
    }

    /** Those that need a person first, then the newest. */
    public ListRows<OpenDocument> page(ListQuery query) {
        SqlList list = new SqlList(
                        "capture",
                        Sql.of(
                                "(SELECT capture, SUM(cause = 'REFUSED') AS refused, MAX(?) AS urgent FROM epcis_open WHERE NOT is_copy GROUP BY capture) documents",
                                needsPerson()),
                        "urgent DESC, capture DESC")
                .sortable("document", "capture")
                .sortable("state", "urgent");
        return unitOfWork
                .inOwnDatabase(session -> list.read(
                        session, query, rest -> Sql.of("SELECT * FROM ?", rest).list(session, OpenCapture.class)))
                .load(some -> unitOfWork.inOwnDatabase(session ->
                        some.stream().map(one -> document(session, one)).toList()));
    }

    private record OpenCapture(long capture, int refused, boolean urgent) {}

    private OpenDocument document(Session session, OpenCapture open) {
        EpcisCaptureRepository rows = new EpcisCaptureRepository(session, open.capture());
        return new OpenDocument(
                rows.read(1),
                open.refused(),
                open.urgent(),
                new OpenEventRepository(session)
                                .where(Sql.of(
                                        "capture = ? AND code <> '' ORDER BY retried, place LIMIT ?",
                                        rows.number(),
                                        REASONS_MAX))
                                .stream()
                                .map(OpenEventRepository.OpenEvent::hold)
                                .toList(),
                unlisted(rows));
    }

    /** The GLNs that {@link #runAsSales} would take. */
    public List<String> unlistedCustomers(String capture) {
        return unitOfWork.inOwnDatabase(session -> EpcisCaptureRepository.of(session, capture)
                .map(HandlingOpenEvents::unlisted)
                .orElse(List.of()));
    }

    private static List<String> unlisted(EpcisCaptureRepository rows) {
        return Sql.of(
                        "SELECT DISTINCT subject FROM epcis_open WHERE capture = ? AND cause = 'UNLISTED' ORDER BY 1",
                        rows.number())
                .texts(rows.session());
    }

    /** Runs its open events in the signed-in user's name. False if it has none, or is running. */
    public boolean runAgain(String capture) {
        chainAvailability.mustBeOpen();
        return ifOpen(capture, this::reopen);
    }

    /** The same after its unlisted customers have become {@link OutsideCustomerRepository}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public boolean runAsSales(String capture) {
        chainAvailability.mustBeOpen();
        return ifOpen(capture, rows -> {
            new OutsideCustomerRepository(rows.session()).add(unlisted(rows));
            reopen(rows);
        });
    }

    private void reopen(EpcisCaptureRepository rows) {
        Sql.of(
                        "INSERT INTO epcis_pending (capture, place, " + EpcisEventRepository.KEPT_COLUMNS
                                + ") SELECT capture, place, " + EpcisEventRepository.KEPT_COLUMNS
                                + " FROM epcis_open WHERE capture = ? AND NOT is_copy",
                        rows.number())
                .execute(rows.session());
        Sql.of("DELETE FROM epcis_open WHERE capture = ? AND cause = 'REFUSED'", rows.number())
                .execute(rows.session());
        // a malformed event is not kept, so its error stays
        Sql.of(
                        "DELETE FROM epcis_fault WHERE capture = ? AND (refuses AND code <> 'epcis.form' OR place IN (?))",
                        rows.number(),
                        rows.places("epcis_pending", "TRUE"))
                .execute(rows.session());
        rows.set(
                "state = 'NEW', finished_at = 0, failures = 0, account_id = ?",
                unitOfWork.user().accountId());
        runner.wakeAfterCommit(WorkKind.EPCIS);
    }

    /** Its waiting events stay stored and move nothing; refused ones are forgotten. */
    public boolean dismiss(String capture) {
        return ifOpen(capture, rows -> {
            OpenEventRepository open = new OpenEventRepository(rows.session());
            open.delete(open.where(Sql.of("capture = ? AND cause = 'REFUSED'", rows.number())));
            open.close(
                    open.where(Sql.of(
                            "cause <> 'REFUSED' AND event_key IN (SELECT event_key FROM epcis_open WHERE capture = ?)",
                            rows.number())),
                    false,
                    row -> List.of(StoredOnly.DISMISSED.of(0)),
                    unitOfWork.now());
        });
    }

    private boolean ifOpen(String capture, Consumer<EpcisCaptureRepository> work) {
        return unitOfWork.inOwnDatabase(session -> {
            Optional<EpcisCaptureRepository> rows = Sql.of(
                            "SELECT number FROM epcis_capture c WHERE id = ? AND state = 'ENDED' AND EXISTS (SELECT 1 FROM epcis_open o WHERE o.capture = c.number AND NOT o.is_copy) FOR UPDATE",
                            Sql.ascii(capture))
                    .first(session, row -> new EpcisCaptureRepository(session, row.getLong(1)));
            rows.ifPresent(work);
            return rows.isPresent();
        });
    }

    public List<String> outsideCustomers() {
        return unitOfWork.inOwnDatabase(session -> new OutsideCustomerRepository(session).all());
    }

    /** Later shipments to this GLN wait again. */
    public void forgetCustomer(String gln) {
        unitOfWork.inOwnDatabase(session -> {
            new OutsideCustomerRepository(session).remove(gln);
            return true;
        });
    }
}
