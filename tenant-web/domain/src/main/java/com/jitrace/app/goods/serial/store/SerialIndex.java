package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.AuthorisedProducers;
import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the items of adopted serials, as far as the reader may know them. */
@ApplicationScoped
public class SerialIndex {
    private static final QueryCache.Query<Optional<SerialAdoption>> ADOPTION =
            new QueryCache.Query<>("serial_adoption");

    public record AdoptedItem(OrganisationId brand, BatchRef ref, int index) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final SerialTextReader serialTextReader;
    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final Clock clock;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final SerialIndexRepository serialIndexRepository;
    private final LinkedCodeRepository linkedCodeRepository;
    private final SupplyLinkRepository supplyLinkRepository;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    SerialIndex(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            SerialTextReader serialTextReader,
            ReadModelQueries readModelQueries,
            QueryCache cache,
            Clock clock,
            SerialAdoptionRepository serialAdoptionRepository,
            SerialIndexRepository serialIndexRepository,
            LinkedCodeRepository linkedCodeRepository,
            SupplyLinkRepository supplyLinkRepository,
            ItemRunTableRepository itemRunTableRepository) {
        this.linkedCodeRepository = linkedCodeRepository;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.serialTextReader = serialTextReader;
        this.readModelQueries = readModelQueries;
        this.cache = cache;
        this.clock = clock;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.serialIndexRepository = serialIndexRepository;
        this.supplyLinkRepository = supplyLinkRepository;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    /** Empty for a batch without serials; in a session on its brand's database. */
    public Optional<SerialAdoption> adoption(BatchRef ref) {
        return cache.get(
                ADOPTION,
                List.of(ref),
                () -> serialAdoptionRepository.find(ref).filter(one -> one.state() == SerialAdoption.Stage.SENT));
    }

    /** For anybody. The item's block is read along, because its verdict needs it next. */
    public Optional<AdoptedItem> findRandom(OrganisationId brand, PrintedSerial serial) {
        return databases.readOnly(
                brand,
                () -> serialTextReader
                        .secret(brand)
                        .flatMap(secret -> serialIndexRepository
                                .findRandom(secret.hasher(), serial)
                                .flatMap(found -> adoption(found.ref()).map(adoption -> {
                                    serialTextReader.remember(
                                            secret,
                                            adoption,
                                            found.index() / SerialCipher.BLOCK_SERIALS,
                                            found.sealed());
                                    return new AdoptedItem(brand, found.ref(), found.index());
                                })))
                        .or(() -> findLinked(brand, serial, LabelLink.RANDOM)));
    }

    /** The item that has this text as such a link; in a session on the brand's database. */
    public Optional<AdoptedItem> findLinked(OrganisationId brand, PrintedSerial serial, LabelLink link) {
        return linkedCodeRepository.count(link) == 0
                ? Optional.empty()
                : serialTextReader
                        .secret(brand)
                        .flatMap(secret -> serialIndexRepository.findLinked(secret.hasher(), serial, link))
                        .map(found -> new AdoptedItem(brand, found.ref(), found.itemIndex()));
    }

    /** The item of a cap maker's inner code. Call it outside transactions. */
    public Optional<AdoptedItem> findByInnerCode(OrganisationId brand, PrintedSerial serial) {
        return databases.readOnly(brand, () -> findLinked(brand, serial, LabelLink.HIDDEN));
    }

    /** For those of these items of a batch whose codes were put on other items, the items that carry them. Call it outside transactions. */
    public Map<Integer, AdoptedItem> carriers(OrganisationId brand, BatchRef ref, BitSet items) {
        return databases.readOnly(brand, () -> linkedCodeRepository.among(ref, items)).stream()
                .collect(Collectors.toMap(
                        LinkedCodeRepository.LinkedCode::itemIndex,
                        code -> new AdoptedItem(brand, code.toRef(), code.toIndex())));
    }

    /** For an organisation, among the serials of its brands. One that is {@link #ambiguous} is left out. Call it outside transactions. */
    public Map<PrintedSerial, AdoptedItem> find(OrganisationId self, Set<PrintedSerial> serials) {
        return matches(self, serials).entrySet().stream()
                .filter(match -> match.getValue().size() == 1)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, match -> match.getValue().getFirst()));
    }

    /** Those that fit several items equally well. */
    public Set<PrintedSerial> ambiguous(OrganisationId self, Set<PrintedSerial> serials) {
        return matches(self, serials).entrySet().stream()
                .filter(match -> match.getValue().size() > 1)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Map<PrintedSerial, List<AdoptedItem>> matches(OrganisationId self, Set<PrintedSerial> serials) {
        Map<PrintedSerial, List<AdoptedItem>> exact = new HashMap<>();
        for (Party party :
                serials.isEmpty() ? List.<Party>of() : organisationDirectory.parties(self, PartyScope.NOT_DECLINED)) {
            for (SerialIndexRepository.Bound one : visible(party, serials)) {
                AdoptedItem item = new AdoptedItem(party.tenant(), one.ref(), one.index());
                exact.computeIfAbsent(one.serial(), first -> new ArrayList<>()).add(item);
            }
        }
        exact.replaceAll((serial, items) -> serial.hasGtin() ? originalOrStandIn(self, items) : items);
        Map<String, List<AdoptedItem>> behindGtins = new HashMap<>();
        exact.forEach((serial, items) -> {
            if (serial.hasGtin()) {
                behindGtins
                        .computeIfAbsent(serial.text(), first -> new ArrayList<>())
                        .addAll(items);
            }
        });
        return serials.stream().collect(Collectors.toMap(serial -> serial, serial -> {
            List<AdoptedItem> items = exact.getOrDefault(serial, List.of());
            return serial.hasGtin()
                    ? items
                    : withoutGtin(self, items, behindGtins.getOrDefault(serial.text(), List.of()));
        }));
    }

    /** Only a supplied item and its stand-ins share a GTIN and a serial. */
    private List<AdoptedItem> originalOrStandIn(OrganisationId self, List<AdoptedItem> items) {
        return preferring(
                items,
                List.of(
                        item -> isComingTo(self, item),
                        item -> isHeldBy(self, item),
                        item -> item.brand().equals(self),
                        item -> isOfVoidedSupply(self, item.brand(), item.ref(), item.index()),
                        item -> !state(item.brand(), item).status().equals(ItemState.SOLD)));
    }

    /** Any brand can adopt a text without a GTIN, so it hides the same serial behind a GTIN only within that brand. */
    private List<AdoptedItem> withoutGtin(OrganisationId self, List<AdoptedItem> alone, List<AdoptedItem> behindGtins) {
        Stream<AdoptedItem> ofOtherBrands = behindGtins.stream()
                .filter(item -> alone.stream().noneMatch(one -> one.brand().equals(item.brand())));
        return preferring(
                Stream.concat(alone.stream(), ofOtherBrands).toList(),
                List.of(
                        item -> organisationDirectory
                                .findParty(self, item.brand(), PartyScope.ACTIVE)
                                .isPresent(),
                        item -> isHeldBy(self, item),
                        item -> isComingTo(self, item),
                        item -> !state(self, item).status().isEmpty()));
    }

    /** Applies each wish that some of the items meet, until they are of one brand. */
    private static List<AdoptedItem> preferring(List<AdoptedItem> items, List<Predicate<AdoptedItem>> wishes) {
        List<AdoptedItem> left = items;
        for (Predicate<AdoptedItem> wish : wishes) {
            if (left.size() > 1
                    && left.stream().map(AdoptedItem::brand).distinct().count() > 1) {
                List<AdoptedItem> some = left.stream().filter(wish).toList();
                left = some.isEmpty() ? left : some;
            }
        }
        return left;
    }

    private boolean isHeldBy(OrganisationId self, AdoptedItem item) {
        ItemState state = state(self, item);
        return state.status().equals(ItemState.RELEASED)
                && state.addressee().isEmpty()
                && organisationDirectory.partyIds(self).contains(state.custodian());
    }

    public boolean isComingTo(OrganisationId self, AdoptedItem item) {
        return organisationDirectory
                .findParty(self, item.brand(), PartyScope.NOT_DECLINED)
                .map(Party::id)
                .equals(Optional.of(state(self, item).addressee()));
    }

    /** Whether this organisation has supplied the item, and its maker has voided that. */
    public boolean isOfVoidedSupply(OrganisationId self, OrganisationId maker, BatchRef ref, int index) {
        List<PartyId> parties = organisationDirectory.partyIds(self);
        return databases.readOnly(maker, () -> supplyLinkRepository.isVoided(parties, ref, index));
    }

    private ItemState state(OrganisationId reader, AdoptedItem item) {
        return databases.readOnly(reader, () -> readModelQueries.state(item.ref(), item.index()));
    }

    /**
     * Which other items the codes of a batch may name.
     *
     * @param standIns false if none of them can be a serial of another brand that the organisation works for
     * @param carriers whether some were put on other items
     */
    public record OtherItems(boolean standIns, boolean carriers) {}

    public OtherItems otherItems(OrganisationId self, OrganisationId brand, BatchRef ref) {
        OtherItems any = databases.readOnly(
                brand,
                () -> new OtherItems(
                        cache.get(
                                SupplyLinkRepository.ANY,
                                List.of(ref),
                                () -> serialIndexRepository.hasSupplyLinks(ref)),
                        linkedCodeRepository.hasCodes(ref)));
        return new OtherItems(
                any.standIns()
                        && organisationDirectory.parties(self, PartyScope.NOT_DECLINED).stream()
                                .anyMatch(party -> !party.tenant().equals(brand)),
                any.carriers());
    }

    /** A guessable serial shows no possession. So a partner finds only items that it held or was sent, or is to make; and none by a guessable link, which would tell it the item's code. */
    private List<SerialIndexRepository.Bound> visible(Party party, Set<PrintedSerial> serials) {
        OrganisationId brand = party.tenant();
        List<SerialIndexRepository.Bound> all = databases
                .readOnly(
                        brand,
                        () -> serialTextReader
                                .secret(brand)
                                .map(secret -> serialIndexRepository.find(secret, serials))
                                .orElse(List.of()))
                .stream()
                .filter(SerialIndexRepository.Bound::isSent)
                .filter(one -> !one.isLink() || !one.guessable() || brand.equals(party.organisation()))
                .toList();
        if (brand.equals(party.organisation()) || all.stream().noneMatch(SerialIndexRepository.Bound::guessable)) {
            return all;
        }
        Set<SerialIndexRepository.Bound> hidden = databases.readOnly(
                party.organisation(),
                () -> withStatus(
                        all.stream()
                                .filter(SerialIndexRepository.Bound::guessable)
                                .toList(),
                        ""));
        Set<SerialIndexRepository.Bound> toMake = hidden.isEmpty()
                ? Set.of()
                : databases.readOnly(brand, () -> {
                    AuthorisedProducers makers =
                            new AuthorisedProducers(readModelQueries.authorisations(), clock.millis());
                    return withStatus(
                            hidden.stream()
                                    .filter(one -> makers.makes(party.id(), one.productId()))
                                    .filter(one -> adoption(one.ref())
                                            .filter(list -> list.party().isEmpty()
                                                    || list.party().equals(party.id()))
                                            .isPresent())
                                    .toList(),
                            ItemState.ISSUED);
                });
        return all.stream()
                .filter(one -> !hidden.contains(one) || toMake.contains(one))
                .toList();
    }

    private Set<SerialIndexRepository.Bound> withStatus(List<SerialIndexRepository.Bound> items, String status) {
        ItemRunBuffer runs = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
        Function<SerialIndexRepository.Bound, IndexSpan> span = one -> new IndexSpan(one.index(), one.index());
        items.stream()
                .collect(Collectors.groupingBy(
                        SerialIndexRepository.Bound::ref, Collectors.mapping(span, Collectors.toList())))
                .forEach(runs::preload);
        return items.stream()
                .filter(one -> runs.within(one.ref(), span.apply(one))
                        .getFirst()
                        .state()
                        .status()
                        .equals(status))
                .collect(Collectors.toSet());
    }
}
