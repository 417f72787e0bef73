package com.jitrace.app.goods.despatch;

import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds despatches by the numbers on their paperwork, in the caller's transaction. */
@Dependent
public class DespatchNumberQueries {

    private final Session session;
    private final DespatchRepository despatchRepository;

    @Inject
    DespatchNumberQueries(Session session, DespatchRepository despatchRepository) {
        this.session = session;
        this.despatchRepository = despatchRepository;
    }

    /** The order that the papers of this entry's shipment name, or "". */
    public String orderOf(String entry) {
        return despatchRepository.adviceOf(entry).map(DespatchAdvice::order).orElse("");
    }

    /** The despatches that this organisation sent with this number, or with the id in "number · id". Two receivers can have the same number. */
    public List<Despatch> sentAs(String number) {
        return Sql.of(
                        "SELECT id FROM despatch WHERE by_us AND (number = ? OR id = ?)",
                        number,
                        Sql.ascii(number.substring(number.lastIndexOf('·') + 1).strip()))
                .texts(session)
                .stream()
                .flatMap(id -> despatchRepository.find(id).stream())
                .toList();
    }
}
