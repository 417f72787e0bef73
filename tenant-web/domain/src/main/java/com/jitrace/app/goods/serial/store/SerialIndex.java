package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.Makers;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.supplied.SupplyLinks;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.RunBuffer;
import com.jitrace.app.sync.readmodel.RunTable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Finds the items of adopted serials, as far as the reader may know them. */
@ApplicationScoped
public class SerialIndex {
    private static final QueryCache.Query<Optional<Adoption>> ADOPTION = new QueryCache.Query<>("serial_adoption");

    public record AdoptedItem(OrganisationId brand, String ref, int index) {}

    private final Databases databases;
    private final Organisations organisations;
    private final SerialTexts texts;
    private final ReadModel model;
    private final QueryCache cache;
    private final Clock clock;

    @Inject
    SerialIndex(
            Databases databases,
            Organisations organisations,
            SerialTexts texts,
            ReadModel model,
            QueryCache cache,
            Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.texts = texts;
        this.model = model;
        this.cache = cache;
        this.clock = clock;
    }

    /** Empty for a batch without serials; in a session on its brand's database. */
    public Optional<Adoption> adoption(Session session, String ref) {
        return cache.get(
                session,
                ADOPTION,
                List.of(ref),
                () -> new AdoptionRows(session).find(ref).filter(one -> one.state() == Adoption.Stage.SENT));
    }

    /** For anybody. The item's block is read along, because its verdict needs it next. */
    public Optional<AdoptedItem> findRandom(OrganisationId brand, PrintedSerial serial) {
        return databases.read(
                brand,
                session -> texts.secret(session, brand)
                        .flatMap(secret -> Sql.of(
                                        "SELECT i.ref, i.item_index, b.sealed FROM serial_index i JOIN serial_adoption a ON a.ref = i.ref JOIN serial_block b ON b.ref = i.ref AND b.number = i.item_index DIV ? WHERE i.hash = ? AND i.gtin = ? AND NOT a.guessable",
                                        SerialSecret.BLOCK_SERIALS,
                                        secret.hasher().apply(serial.text()),
                                        IndexRows.scope(serial))
                                .first(
                                        session,
                                        row -> Map.entry(
                                                new AdoptedItem(brand, row.getString(1), row.getInt(2)),
                                                row.getBytes(3)))
                                .flatMap(found -> adoption(
                                                session, found.getKey().ref())
                                        .map(adoption -> {
                                            texts.remember(
                                                    secret,
                                                    adoption,
                                                    found.getKey().index() / SerialSecret.BLOCK_SERIALS,
                                                    found.getValue());
                                            return found.getKey();
                                        }))));
    }

    /** For an organisation, among the serials of its brands. One that fits several items is left out. Call it outside transactions. */
    public Map<PrintedSerial, AdoptedItem> find(OrganisationId self, Set<PrintedSerial> serials) {
        Map<PrintedSerial, List<AdoptedItem>> exact = new HashMap<>();
        Map<PrintedSerial, List<AdoptedItem>> byText = new HashMap<>();
        for (Party party : serials.isEmpty() ? List.<Party>of() : organisations.parties(self)) {
            for (IndexRows.Bound one : visible(party, serials)) {
                AdoptedItem item = new AdoptedItem(party.tenant(), one.ref(), one.index());
                exact.computeIfAbsent(one.serial(), first -> new ArrayList<>()).add(item);
            }
        }
        exact.replaceAll((serial, items) -> serial.hasGtin() && items.size() > 1 ? nearest(self, items) : items);
        exact.forEach((serial, items) -> byText.computeIfAbsent(
                        new PrintedSerial("", serial.text()), first -> new ArrayList<>())
                .addAll(items));
        Map<PrintedSerial, AdoptedItem> found = new HashMap<>();
        for (PrintedSerial serial : serials) {
            List<AdoptedItem> items = exact.getOrDefault(serial, byText.getOrDefault(serial, List.of()));
            if (items.size() == 1) {
                found.put(serial, items.getFirst());
            }
        }
        return found;
    }

    /** Of a supplied item and its stand-in: the one that is on its way to the organisation, else its own, else the one that is not sold on. */
    private List<AdoptedItem> nearest(OrganisationId self, List<AdoptedItem> items) {
        return Stream.<Predicate<AdoptedItem>>of(
                        item -> isComingTo(self, item),
                        item -> item.brand().equals(self),
                        item -> !state(item.brand(), item).status().equals(ItemState.SOLD))
                .map(wanted -> items.stream().filter(wanted).toList())
                .filter(some -> !some.isEmpty())
                .findFirst()
                .orElse(items);
    }

    public boolean isComingTo(OrganisationId self, AdoptedItem item) {
        return organisations
                .findParty(self, item.brand())
                .map(Party::id)
                .equals(Optional.of(state(self, item).addressee()));
    }

    private ItemState state(OrganisationId reader, AdoptedItem item) {
        return databases.read(reader, session -> model.state(session, item.ref(), item.index()));
    }

    /** False if no code of this brand's batch can be a serial of another brand that the organisation works for. */
    public boolean mayFindStandIns(OrganisationId self, OrganisationId brand, String ref) {
        return databases.read(
                        brand,
                        session -> cache.get(
                                session,
                                SupplyLinks.ANY,
                                List.of(ref),
                                () -> Sql.of("SELECT ?", SupplyLinks.anyOf(ref)).number(session) == 1))
                && organisations.parties(self).stream()
                        .anyMatch(party -> !party.tenant().equals(brand));
    }

    /** A guessable serial shows no possession. So a partner finds only items that it held or was sent, or is to make. */
    private List<IndexRows.Bound> visible(Party party, Set<PrintedSerial> serials) {
        OrganisationId brand = party.tenant();
        List<IndexRows.Bound> all = databases
                .read(
                        brand,
                        session -> texts.secret(session, brand)
                                .map(secret -> new IndexRows(session).find(secret, serials))
                                .orElse(List.of()))
                .stream()
                .filter(IndexRows.Bound::isSent)
                .toList();
        if (brand.equals(party.organisation()) || all.stream().noneMatch(IndexRows.Bound::guessable)) {
            return all;
        }
        Set<IndexRows.Bound> hidden = databases.read(
                party.organisation(),
                session -> withStatus(
                        session, all.stream().filter(IndexRows.Bound::guessable).toList(), ""));
        Set<IndexRows.Bound> toMake = hidden.isEmpty()
                ? Set.of()
                : databases.read(brand, session -> {
                    Makers makers = new Makers(model.authorisations(session), clock.millis());
                    return withStatus(
                            session,
                            hidden.stream()
                                    .filter(one -> makers.makes(party.id(), one.productId()))
                                    .filter(one -> adoption(session, one.ref())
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

    private static Set<IndexRows.Bound> withStatus(Session session, List<IndexRows.Bound> items, String status) {
        RunBuffer runs = new RunBuffer(session, RunTable.READ_MODEL);
        Function<IndexRows.Bound, Run.Span> span = one -> new Run.Span(one.index(), one.index());
        items.stream()
                .collect(Collectors.groupingBy(IndexRows.Bound::ref, Collectors.mapping(span, Collectors.toList())))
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
