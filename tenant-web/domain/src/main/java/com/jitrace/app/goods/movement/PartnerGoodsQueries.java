package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hibernate.Session;

/** What steps for partners need of the brand's open database. */
@Dependent
public class PartnerGoodsQueries {
    private final Session session;
    private final UnitLabelRepository unitLabelRepository;
    private final DeliveryStateQueries deliveryStateQueries;

    @Inject
    PartnerGoodsQueries(
            Session session, UnitLabelRepository unitLabelRepository, DeliveryStateQueries deliveryStateQueries) {
        this.session = session;
        this.unitLabelRepository = unitLabelRepository;
        this.deliveryStateQueries = deliveryStateQueries;
    }

    /** Those of these parties that record nothing, also if a restore has lost their rows in the directory. */
    public Set<PartyId> silentAmong(Collection<PartyId> parties) {
        Set<PartyId> silent = new HashSet<>(deliveryStateQueries.silentAmong(parties));
        if (!silent.containsAll(parties)) {
            silent.addAll(Sql.of(
                            "SELECT a.addressee FROM (?) a WHERE a.addressee IN (?) AND NOT ?",
                            StockQueries.addressees(),
                            parties,
                            StockQueries.hasHeldGoods("a.addressee"))
                    .ids(session, PartyId::new));
        }
        return silent;
    }

    /** By the unit's id; one without a label is left out. */
    Map<String, String> numbers(Collection<String> units) {
        return unitLabelRepository.numbers(units);
    }
}
