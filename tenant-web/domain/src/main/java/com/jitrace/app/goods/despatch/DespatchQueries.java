package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Lists the despatches from and to the user's organisation. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class DespatchQueries {
    public static final int ROWS_MAX = 50;

    /** The roles that can mend a difference. */
    public static final Set<Role> TRADERS = Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);

    private final UnitOfWork unitOfWork;
    private final Session session;
    private final DespatchRepository despatchRepository;

    @Inject
    DespatchQueries(UnitOfWork unitOfWork, Session session, DespatchRepository despatchRepository) {
        this.unitOfWork = unitOfWork;
        this.session = session;
        this.despatchRepository = despatchRepository;
    }

    /** Those that differ, the latest change first. */
    public List<Despatch> differing(int rowsMax) {
        return unitOfWork.inTransaction(() -> despatchRepository.differing().setMaxResults(rowsMax).list().stream()
                .map(DespatchEntity::snapshot)
                .toList());
    }

    public Optional<Despatch> find(String id) {
        return unitOfWork.inTransaction(() -> despatchRepository.find(id));
    }

    /** Those that differ, then the others, each with the latest change first. The text is a part of a despatch or order number. */
    public ListRows<Despatch> page(ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of("despatch WHERE ?", SqlList.containing(query.text(), "number, orders")),
                        "differs DESC, changed_at DESC, id DESC")
                .sortable("despatch", "number")
                .sortable("order", "orders")
                .sortable("when", "created_at");
        return unitOfWork
                .inTransaction(() -> list.keys(session, query))
                .load(ids -> unitOfWork.inTransaction(() -> despatchRepository.findAll(ids)));
    }
}
