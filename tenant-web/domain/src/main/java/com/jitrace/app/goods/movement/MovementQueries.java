package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads what planning a movement needs of the read model. */
@Dependent
class MovementQueries {

    private final Session session;
    private final ItemEventRepository itemEventRepository;
    private final ItemRunRepository itemRunRepository;

    @Inject
    MovementQueries(Session session, ItemEventRepository itemEventRepository, ItemRunRepository itemRunRepository) {
        this.session = session;
        this.itemEventRepository = itemEventRepository;
        this.itemRunRepository = itemRunRepository;
    }

    /** The certified steps of these items, oldest first. */
    List<ItemValueMap.Part<List<ItemJourneyStep>>> journeys(List<BatchItems> items) {
        ItemValueMap<List<ItemJourneyStep>> journeys = new ItemValueMap<>(List.of());
        ItemListJoiner.joined(items.stream())
                .forEach(some -> itemEventRepository
                        .near(new BatchRef(some.batch()), ItemStateRun.spansOf(some), Long.MAX_VALUE)
                        .forEach(step -> journeys.change(
                                List.of(new BatchItems(step.ref().value(), IndexRanges.of(step.first(), step.last()))),
                                way -> Stream.concat(way.stream(), Stream.of(step))
                                        .toList())));
        return journeys.of(items);
    }

    boolean hasAuthorisationToRelease() {
        return Sql.of("SELECT ?", ReadModelQueries.anyAuthorisationFor(AuthorisableAct.RELEASE.written()))
                        .number(session)
                == 1;
    }

    List<ItemRun> runsOfPartners(Set<PartyId> partners) {
        return itemRunRepository.unmarkedWhere(Sql.of(
                "r.status = 'released' AND (r.addressee IN (?) OR r.addressee = '' AND r.custodian IN (?))",
                partners,
                partners));
    }
}
