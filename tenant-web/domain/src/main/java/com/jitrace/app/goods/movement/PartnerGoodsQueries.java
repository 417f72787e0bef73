package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.arrival.Arrivals;
import com.jitrace.app.goods.unit.UnitLabels;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** What steps for partners need of the brand's open database. */
@Dependent
public class PartnerGoodsQueries {
    private final Session session;
    private final UnitLabels labels;

    @Inject
    PartnerGoodsQueries(Session session, UnitLabels labels) {
        this.session = session;
        this.labels = labels;
    }

    /** Those of these parties that record nothing. */
    public Set<String> silentAmong(Collection<String> parties) {
        return Arrivals.silentAmong(session, parties);
    }

    /** By the unit's id; one without a label is left out. */
    Map<String, String> numbers(Collection<String> units) {
        return labels.numbers(session, units);
    }
}
