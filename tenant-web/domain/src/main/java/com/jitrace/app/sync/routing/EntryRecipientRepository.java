package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Which entries concern which party, in a transaction on the control database. */
@Dependent
public class EntryRecipientRepository {
    /** @param forPartners whether it stands for all who act for the party, who hear of its recalls */
    record Reader(PartyId party, boolean forPartners) {}

    /**
     * The parties of one organisation.
     *
     * @param own as which it acts
     * @param brands of the brands for which it acts; a brand acts for itself
     */
    public record Parties(Set<PartyId> own, Set<PartyId> brands) {
        private Stream<Reader> readers() {
            return Stream.concat(
                    own.stream().map(party -> new Reader(party, false)),
                    brands.stream().map(party -> new Reader(party, true)));
        }
    }

    private final Session session;
    private final ShippedUnitRepository shippedUnitRepository;

    @Inject
    EntryRecipientRepository(Session session, ShippedUnitRepository shippedUnitRepository) {
        this.session = session;
        this.shippedUnitRepository = shippedUnitRepository;
    }

    void store(long height, Map<Reader, BitSet> entries) {
        Sql.insert(
                session,
                "INSERT INTO block_audience (party, for_partners, height, entries)",
                entries.entrySet().stream()
                        .map(one -> List.<Object>of(
                                one.getKey().party(),
                                one.getKey().forPartners(),
                                height,
                                one.getValue().toByteArray()))
                        .toList(),
                "");
    }

    public Parties parties(OrganisationId organisation) {
        List<Map.Entry<PartyId, PartyId>> rows = Sql.of(
                        "SELECT p.id, COALESCE(b.id, '') AS brand FROM party p LEFT JOIN party b ON b.organisation_id = p.tenant_id AND b.tenant_id = p.tenant_id WHERE p.organisation_id = ?",
                        organisation.value())
                .list(session, row -> Map.entry(new PartyId(row.getString("id")), new PartyId(row.getString("brand"))));
        return new Parties(
                rows.stream().map(Map.Entry::getKey).collect(Collectors.toSet()),
                rows.stream()
                        .map(Map.Entry::getValue)
                        .filter(brand -> !brand.isEmpty())
                        .collect(Collectors.toSet()));
    }

    /**
     * How some blocks concern an organisation.
     *
     * @param height of the last of them that does
     * @param byOthers false if they concern it only by its own entries
     */
    public record Share(long height, boolean byOthers) {
        Share and(Share other) {
            return new Share(Math.max(height, other.height), byOthers || other.byOthers);
        }
    }

    /**
     * The organisations that the blocks after one height and up to another concern.
     *
     * @param isReceiver whether entries of other authors in these blocks concern a party
     */
    public Map<OrganisationId, Share> organisations(long after, long upTo, Predicate<PartyId> isReceiver) {
        Sql blocks = Sql.of("a.height > ? AND a.height <= ?", after, upTo);
        String from =
                " FROM block_audience a FORCE INDEX (block_audience_height) STRAIGHT_JOIN party p ON p.id = a.party";
        return Sql.of(
                        "SELECT p.organisation_id, MAX(a.height) AS max_height, p.id, 0 AS by_others" + from
                                + " WHERE ? GROUP BY p.organisation_id, p.id UNION ALL SELECT q.organisation_id, MAX(a.height), MAX(p.id), 1"
                                + from
                                + " STRAIGHT_JOIN party q ON q.tenant_id = p.organisation_id WHERE ? AND a.for_partners = 1 GROUP BY q.organisation_id",
                        blocks,
                        blocks)
                .list(
                        session,
                        row -> Map.entry(
                                new OrganisationId(row.getString("organisation_id")),
                                new Share(
                                        row.getLong("max_height"),
                                        row.getBoolean("by_others")
                                                || isReceiver.test(new PartyId(row.getString("id"))))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Share::and));
    }

    /** The height of the last block that concerns these parties; 0 if none does. */
    public long lastHeight(Parties parties) {
        return parties.readers()
                .mapToLong(reader -> Sql.of(
                                "SELECT MAX(height) FROM block_audience WHERE party = ? AND for_partners = ?",
                                reader.party(),
                                reader.forPartners())
                        .number(session))
                .max()
                .orElse(0);
    }

    /** The first blocks after a height that concern these parties, each with the numbers of those entries that do. */
    public NavigableMap<Long, BitSet> after(Parties parties, long height, int blocksMax) {
        List<Sql> queries = parties.readers()
                .map(reader -> Sql.of(
                        "(SELECT height, entries FROM block_audience FORCE INDEX (PRIMARY) WHERE party = ? AND for_partners = ? AND height > ? ORDER BY height LIMIT ?)",
                        reader.party(),
                        reader.forPartners(),
                        height,
                        blocksMax))
                .toList();
        NavigableMap<Long, BitSet> blocks = new TreeMap<>();
        if (!queries.isEmpty()) {
            Sql.joined(" UNION ALL ", queries)
                    .list(session, row -> Map.entry(row.getLong("height"), BitSet.valueOf(row.getBytes("entries"))))
                    .forEach(row -> blocks.computeIfAbsent(row.getKey(), first -> new BitSet())
                            .or(row.getValue()));
        }
        while (blocks.size() > blocksMax) {
            blocks.pollLastEntry();
        }
        return blocks;
    }

    /** These entries of a block, with the packing lists of the units that they ship to these parties. */
    public BlockEntrySlice part(BlockEntrySlice whole, BitSet numbers, Parties parties) {
        List<EntryPosition> entries =
                numbers.stream().mapToObj(whole.entries()::get).toList();
        Map<Long, ShippedUnitSnapshot> lists = new HashMap<>();
        for (EntryPosition line : entries) {
            if (line.statement() instanceof ShipStatement ship
                    && ship.goods() instanceof EventGoods.OfUnit
                    && parties.own().contains(new PartyId(ship.to()))) {
                shippedUnitRepository.read(line.leaf()).ifPresent(list -> lists.put(line.leaf(), list));
            }
        }
        return new BlockEntrySlice(whole.height(), whole.time(), entries, lists);
    }
}
