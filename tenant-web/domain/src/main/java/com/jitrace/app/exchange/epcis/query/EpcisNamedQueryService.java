package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;

/** Keeps the named queries of the signed-in user's organisation. Its methods throw {@link EpcisException}. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisNamedQueryService {
    static final int QUERIES_MAX = 100;

    public record NamedQuery(String name, JsonObject definition) {}

    private final UnitOfWork unitOfWork;
    private final EpcisNamedQueryRepository epcisNamedQueryRepository;

    @Inject
    EpcisNamedQueryService(UnitOfWork unitOfWork, EpcisNamedQueryRepository epcisNamedQueryRepository) {
        this.epcisNamedQueryRepository = epcisNamedQueryRepository;
        this.unitOfWork = unitOfWork;
    }

    public NamedQuery save(String name, JsonObject definition) {
        if (!name.matches("\\w[\\w.-]{0,99}")) {
            throw EpcisEventQuery.wrong(
                    "The name of a query has 1 to 100 letters, digits, dots, hyphens and underscores.");
        }
        EpcisEventQuery unused = new EpcisEventQuery(EpcisEventQuery.parameters(definition), link -> List.of());
        return unitOfWork.inTransaction(() -> {
            List<String> names = epcisNamedQueryRepository.lockAll();
            if (names.contains(name) || names.size() >= QUERIES_MAX) {
                throw new EpcisException(
                        EpcisException.Kind.EXISTS,
                        names.contains(name)
                                ? "A query has this name. Delete it, or choose another."
                                : "You have " + QUERIES_MAX + " queries. Delete one first.");
            }
            epcisNamedQueryRepository.insert(name, definition);
            return new NamedQuery(name, definition);
        });
    }

    public List<NamedQuery> all() {
        return unitOfWork.inTransaction(epcisNamedQueryRepository::all);
    }

    public NamedQuery named(String name) {
        return unitOfWork
                .inTransaction(() -> epcisNamedQueryRepository.find(name))
                .orElseThrow(() -> EpcisException.notFound("query"));
    }

    /** Refused while it has subscriptions, which only administrators end. */
    public void delete(String name) {
        String known = named(name).name();
        unitOfWork.inTransaction(() -> {
            epcisNamedQueryRepository.delete(known);
            if (epcisNamedQueryRepository.hasSubscriptions(known)) {
                throw new EpcisException(
                        EpcisException.Kind.EXISTS, "The query has subscriptions. Ask an administrator to delete it.");
            }
            return true;
        });
    }
}
