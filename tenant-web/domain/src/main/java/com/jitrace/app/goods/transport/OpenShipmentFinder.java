package com.jitrace.app.goods.transport;

import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the shipments that a party can put into a transport: those from it and to it, and for a brand all of its goods. */
@ApplicationScoped
class OpenShipmentFinder {
    private static final int RANGES_MAX = 20_000;

    /** @param lastLeaf no step up to this one has ended any of them */
    record Found(List<ShipmentWithoutTransport> shipments, long lastLeaf) {}

    private record Left(TransportedGoodsRepository.Shipped shipped, int first, int last) {}

    /**
     * @param despatches their numbers, by entry
     * @param labels their numbers, by unit
     */
    private record Names(
            String brand, Map<PartyId, String> partners, Map<String, String> despatches, Map<String, String> labels) {
        String of(PartyId party) {
            return partners.getOrDefault(party, brand);
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Projector projector;
    private final UnitLabelRepository unitLabelRepository;
    private final DespatchRepository despatchRepository;
    private final TransportedGoodsRepository transportedGoodsRepository;
    private final PartnershipRepository partnershipRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    OpenShipmentFinder(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Projector projector,
            UnitLabelRepository unitLabelRepository,
            DespatchRepository despatchRepository,
            TransportedGoodsRepository transportedGoodsRepository,
            PartnershipRepository partnershipRepository,
            ItemEventRepository itemEventRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.projector = projector;
        this.unitLabelRepository = unitLabelRepository;
        this.despatchRepository = despatchRepository;
        this.transportedGoodsRepository = transportedGoodsRepository;
        this.partnershipRepository = partnershipRepository;
        this.itemEventRepository = itemEventRepository;
    }

    Found of(Party party) {
        OrganisationId brand = party.tenant();
        // the shipment can be final for its sender before the brand's read model has it
        projector.follow(brand);
        long lastLeaf = databases.readOnly(brand, itemEventRepository::lastLeaf);
        List<Left> all = databases.readOnly(brand, () -> onTheWay(party, lastLeaf));
        Names names = names(party, all.stream().map(Left::shipped).toList());
        return new Found(
                all.stream()
                        .collect(Collectors.groupingBy(left -> List.of(
                                left.shipped().author(),
                                left.shipped().toParty(),
                                names.despatches()
                                        .getOrDefault(
                                                left.shipped().entry(),
                                                " "
                                                        + Duration.ofMillis(left.shipped()
                                                                        .shippedAt())
                                                                .toMinutes()))))
                        .values()
                        .stream()
                        .map(group -> shipment(brand, group, names))
                        .toList(),
                lastLeaf);
    }

    /** An item belongs to the newest of its shipments. */
    private List<Left> onTheWay(Party party, long lastLeaf) {
        List<TransportedGoodsRepository.Shipped> rows = transportedGoodsRepository.shippedSince(
                unitOfWork.now() - Transport.OPEN_MAX.toMillis(), lastLeaf, RANGES_MAX);
        Map<String, BitSet> moving = new HashMap<>();
        transportedGoodsRepository
                .runsOnTheWay(rows)
                .forEach(run -> moving.computeIfAbsent(run.ref() + run.addressee(), key -> new BitSet())
                        .set(run.firstIndex(), run.lastIndex() + 1));
        List<Left> all = new ArrayList<>();
        for (TransportedGoodsRepository.Shipped row : rows) {
            BitSet items = moving.getOrDefault(row.ref().value() + row.toParty(), new BitSet());
            boolean own = party.tenant().equals(party.organisation())
                    || List.of(row.author(), row.toParty()).contains(party.id());
            if (own && !row.taken()) {
                BitSet left = items.get(row.firstIndex(), row.lastIndex() + 1);
                for (int from = left.nextSetBit(0); from >= 0; from = left.nextSetBit(left.nextClearBit(from))) {
                    all.add(new Left(row, row.firstIndex() + from, row.firstIndex() + left.nextClearBit(from) - 1));
                }
            }
            items.clear(row.firstIndex(), row.lastIndex() + 1);
        }
        return all;
    }

    /** Despatch numbers and labels are those that the party itself knows. */
    private Names names(Party party, List<TransportedGoodsRepository.Shipped> rows) {
        Set<PartyId> parties = rows.stream()
                .flatMap(row -> Stream.of(row.author(), row.toParty()))
                .collect(Collectors.toSet());
        Set<String> entries =
                rows.stream().map(TransportedGoodsRepository.Shipped::entry).collect(Collectors.toSet());
        Set<String> units =
                rows.stream().map(TransportedGoodsRepository.Shipped::viaUnit).collect(Collectors.toSet());
        return new Names(
                organisationDirectory.find(party.tenant()).orElseThrow().name(),
                databases.readOnly(party.tenant(), () -> partnershipRepository.names(parties)),
                databases.readOnly(party.organisation(), () -> despatchRepository.numbersOf(entries)),
                databases.readOnly(party.organisation(), () -> unitLabelRepository.numbers(units)));
    }

    private static ShipmentWithoutTransport shipment(OrganisationId brand, List<Left> group, Names names) {
        TransportedGoodsRepository.Shipped oldest = group.getLast().shipped();
        return new ShipmentWithoutTransport(
                brand,
                oldest.author(),
                names.of(oldest.author()),
                oldest.toParty(),
                names.of(oldest.toParty()),
                names.despatches().getOrDefault(oldest.entry(), ""),
                oldest.shippedAt(),
                group.stream()
                        .map(left -> new TransportItems(
                                left.shipped().leafIndex(),
                                left.shipped().ref(),
                                left.first(),
                                left.last(),
                                names.labels().getOrDefault(left.shipped().viaUnit(), "")))
                        .toList());
    }
}
