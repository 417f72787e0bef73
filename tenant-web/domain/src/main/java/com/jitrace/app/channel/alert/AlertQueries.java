package com.jitrace.app.channel.alert;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Shows a brand its alerts. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class AlertQueries {

    public static final int ROWS_MAX = 200;

    /**
     * The open alerts in figures.
     *
     * @param pressing those that are not weak
     */
    public record OpenAlerts(long all, long pressing) {}

    public record AlertedPartner(PartyId party, String name) {}

    private final UnitOfWork unitOfWork;
    private final Session session;
    private final AlertRepository alertRepository;

    @Inject
    AlertQueries(UnitOfWork unitOfWork, Session session, AlertRepository alertRepository) {
        this.unitOfWork = unitOfWork;
        this.session = session;
        this.alertRepository = alertRepository;
    }

    public ListRows<Alert> page(AlertFilter filter, ListQuery query) {
        return unitOfWork
                .inTransaction(
                        () -> alertRepository.pageIds(filter, unitOfWork.user().accountId(), query))
                .load(ids -> unitOfWork.inTransaction(() -> alertRepository.findInOrder(ids)));
    }

    /** Returns the strongest open alerts without counting the others. */
    public List<Alert> strongestOpen(int rowsMax) {
        return unitOfWork.inTransaction(
                () -> alertRepository.strongestOpen(unitOfWork.user().accountId(), Math.min(rowsMax, ROWS_MAX)));
    }

    public Optional<Alert> find(long id) {
        return unitOfWork.inTransaction(() -> alertRepository.find(id));
    }

    public OpenAlerts readOpenCount() {
        return unitOfWork.inTransaction(() -> {
            Map<String, Long> byStrength = Sql.of(
                            "SELECT strength, COUNT(*) FROM alert WHERE closed_as = 0 GROUP BY strength")
                    .sums(session);
            long all = byStrength.values().stream().mapToLong(Long::longValue).sum();
            return new OpenAlerts(all, all - byStrength.getOrDefault(String.valueOf(AlertStrength.WEAK.rank()), 0L));
        });
    }

    /** The partners that any alert names, by name. */
    public List<AlertedPartner> partners() {
        return unitOfWork.inTransaction(() -> Sql.of(
                        "SELECT party_id, name FROM partner WHERE party_id IN (SELECT partner FROM alert) ORDER BY name")
                .list(
                        session,
                        row -> new AlertedPartner(new PartyId(row.getString("party_id")), row.getString("name"))));
    }
}
