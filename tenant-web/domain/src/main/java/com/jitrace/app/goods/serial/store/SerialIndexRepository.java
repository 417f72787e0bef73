package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The table that leads from a serial to its item, in the caller's transaction. Its key lets a serial have only one. */
@Dependent
public class SerialIndexRepository {

    private static final int ROWS_PER_STATEMENT_MAX = 1_000;

    /** The row {@code i} counts, with {@code a} as its batch's adoption, if that has one. */
    private static final String IN_FORCE = "(i.link IN ('RANDOM', 'GUESSABLE') OR a.state <> 'GIVEN_UP')";

    /** @param earlier the item of the same list with that serial; empty if another list has it */
    public record Duplicate(int item, Optional<Integer> earlier) {}

    /**
     * An item that has a serial.
     *
     * @param productId "" if the item has no adopted serial
     * @param isLink whether the serial is only a {@link LabelLink}
     */
    public record Bound(
            PrintedSerial serial,
            BatchRef ref,
            int index,
            ProductId productId,
            boolean guessable,
            boolean isSent,
            boolean isLink) {}

    /**
     * A further text of an item.
     *
     * @param hash in hex
     * @param gtin 0 if the text has none
     */
    public record Link(String hash, long gtin, BatchRef ref, int index, LabelLink kind) {}

    record LinkedItem(BatchRef ref, int itemIndex) {}

    /** @param sealed the block of serials that has the item's */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record ItemWithBlock(BatchRef ref, int index, byte[] sealed) {}

    private final Session session;
    private final LinkedCodeRepository linkedCodeRepository;

    @Inject
    SerialIndexRepository(Session session, LinkedCodeRepository linkedCodeRepository) {
        this.linkedCodeRepository = linkedCodeRepository;
        this.session = session;
    }

    /** Repeatable. It inserts in the order of the key, so that each page of the table is written once, and stops at the first duplicate. */
    public Optional<Duplicate> add(SerialAdoption adoption, List<SerialIndexEntry> entries) {
        List<SerialIndexEntry> sorted = entries.stream().sorted().toList();
        for (int at = 1; at < sorted.size(); at++) {
            if (sorted.get(at).hasHashOf(sorted.get(at - 1))) {
                return Optional.of(new Duplicate(
                        sorted.get(at).item(), Optional.of(sorted.get(at - 1).item())));
            }
        }
        long gtin = scope(adoption.serial(""));
        for (List<SerialIndexEntry> some : portions(sorted)) {
            insert("INSERT IGNORE", gtin, adoption.ref(), "", some);
            if (Sql.of("SELECT ROW_COUNT()").number(session) != some.size()) {
                Optional<Duplicate> taken = taken(gtin, Sql.of("i.ref <> ?", adoption.ref()), some);
                if (taken.isPresent()) {
                    return taken;
                }
                insert("REPLACE", gtin, adoption.ref(), "", some);
            }
        }
        return Optional.empty();
    }

    /**
     * Adds further texts for items of a batch, unless one of them is taken; the caller must then roll back.
     *
     * @param items by their texts, which all have the same GTIN or none
     */
    public Optional<Duplicate> addLinks(
            SerialCipher secret, BatchRef ref, LabelLink link, Map<PrintedSerial, Integer> items) {
        Function<String, byte[]> hasher = secret.hasher();
        long gtin = scope(items.keySet().iterator().next());
        for (List<SerialIndexEntry> some : portions(items.entrySet().stream()
                .map(one -> SerialIndexEntry.of(hasher.apply(one.getKey().text()), one.getValue()))
                .sorted()
                .toList())) {
            Optional<Duplicate> taken = taken(gtin, Sql.of("TRUE"), some);
            if (taken.isPresent()) {
                return taken;
            }
            insert("REPLACE", gtin, ref, link.name(), some);
        }
        linkedCodeRepository.addCount(ref, link, items.size());
        return Optional.empty();
    }

    private void insert(String verb, long gtin, BatchRef ref, String link, List<SerialIndexEntry> some) {
        Sql.of(
                        verb + " INTO serial_index (hash, gtin, ref, item_index, link) VALUES (?)"
                                + ",(?)".repeat(some.size() - 1),
                        some.stream()
                                .map(one -> List.of(one.hash(), gtin, ref.value(), one.item(), link))
                                .toArray())
                .execute(session);
    }

    private Optional<Duplicate> taken(long gtin, Sql condition, List<SerialIndexEntry> some) {
        return Sql.of(
                        "SELECT i.hash FROM serial_index i LEFT JOIN serial_adoption a ON a.ref = i.ref WHERE i.hash IN (?) AND i.gtin = ? AND ? AND "
                                + IN_FORCE + " LIMIT 1 FOR UPDATE",
                        some.stream().map(SerialIndexEntry::hash).toList(),
                        gtin,
                        condition)
                .first(session, row -> SerialIndexEntry.of(row.getBytes("hash"), 0))
                .flatMap(taken -> some.stream().filter(taken::hasHashOf).findFirst())
                .map(one -> new Duplicate(one.item(), Optional.empty()));
    }

    public void delete(BatchRef ref, List<byte[]> hashes) {
        portions(hashes)
                .forEach(some -> Sql.of("DELETE FROM serial_index WHERE hash IN (?) AND ref = ?", some, ref)
                        .execute(session));
    }

    /** The items with these serials. A serial without a GTIN also finds those that have its text beside one. */
    public List<Bound> find(SerialCipher secret, Collection<PrintedSerial> serials) {
        Function<String, byte[]> hasher = secret.hasher();
        List<Bound> found = new ArrayList<>();
        for (List<PrintedSerial> some : portions(List.copyOf(serials))) {
            Map<SerialIndexEntry, String> texts = new HashMap<>();
            some.forEach(one -> texts.put(SerialIndexEntry.of(hasher.apply(one.text()), 0), one.text()));
            Sql wanted = Sql.of(
                            "i.hash IN (?)",
                            texts.keySet().stream().map(SerialIndexEntry::hash).toList())
                    .andIf(
                            some.stream().allMatch(PrintedSerial::hasGtin),
                            "i.gtin IN (?)",
                            some.stream()
                                    .map(SerialIndexRepository::scope)
                                    .distinct()
                                    .toList());
            found.addAll(Sql.of(
                            "SELECT IF(i.gtin = 0, '', LPAD(i.gtin, 14, '0')) AS printed_gtin, i.hash, i.ref, i.item_index, COALESCE(a.product_id, '') AS product_id,"
                                    + " IF(i.link = '', a.guessable, i.link = 'GUESSABLE') AS guessable, COALESCE(a.state = 'SENT', TRUE) AS sent, i.link <> '' AS linked"
                                    + " FROM serial_index i LEFT JOIN serial_adoption a ON a.ref = i.ref WHERE "
                                    + IN_FORCE + " AND ?",
                            wanted)
                    .list(
                            session,
                            row -> new Bound(
                                    new PrintedSerial(
                                            row.getString("printed_gtin"),
                                            Objects.requireNonNull(
                                                    texts.get(SerialIndexEntry.of(row.getBytes("hash"), 0)))),
                                    new BatchRef(row.getString("ref")),
                                    row.getInt("item_index"),
                                    new ProductId(row.getString("product_id")),
                                    row.getBoolean("guessable"),
                                    row.getBoolean("sent"),
                                    row.getBoolean("linked"))));
        }
        return found.stream().distinct().toList();
    }

    /** Those of these serials that name an item, also as a mark that was adopted without its lot. */
    public Set<PrintedSerial> taken(SerialCipher secret, Collection<PrintedSerial> serials) {
        Set<PrintedSerial> known = find(
                        secret,
                        serials.stream()
                                .flatMap(one -> Stream.concat(Stream.of(one), one.withoutLot().stream()))
                                .distinct()
                                .toList())
                .stream()
                .map(Bound::serial)
                .collect(Collectors.toSet());
        return serials.stream()
                .filter(one -> known.contains(one)
                        || one.withoutLot().filter(known::contains).isPresent())
                .collect(Collectors.toSet());
    }

    static long scope(PrintedSerial serial) {
        return serial.hasGtin() ? Long.parseLong(serial.gtin()) : 0;
    }

    private static <T> List<List<T>> portions(List<T> all) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + ROWS_PER_STATEMENT_MAX)
                .mapToObj(from -> all.subList(from, Math.min(all.size(), from + ROWS_PER_STATEMENT_MAX)))
                .toList();
    }

    Optional<ItemWithBlock> findRandom(Function<String, byte[]> hasher, PrintedSerial serial) {
        return Sql.of(
                        "SELECT i.ref, i.item_index, b.sealed FROM serial_index i JOIN serial_adoption a ON a.ref = i.ref JOIN serial_block b ON b.ref = i.ref AND b.number = i.item_index DIV ? WHERE i.hash = ? AND i.gtin = ? AND i.link = '' AND NOT a.guessable",
                        SerialCipher.BLOCK_SERIALS,
                        hasher.apply(serial.text()),
                        scope(serial))
                .first(
                        session,
                        row -> new ItemWithBlock(
                                new BatchRef(row.getString("ref")), row.getInt("item_index"), row.getBytes("sealed")));
    }

    Optional<LinkedItem> findLinked(Function<String, byte[]> hasher, PrintedSerial serial, LabelLink link) {
        return Sql.of(
                        "SELECT i.ref, i.item_index FROM serial_index i LEFT JOIN serial_adoption a ON a.ref = i.ref WHERE i.hash = ? AND i.gtin = ? AND i.link = ? AND "
                                + IN_FORCE,
                        hasher.apply(serial.text()),
                        scope(serial),
                        link.name())
                .first(session, LinkedItem.class);
    }

    /** In the order of the key. */
    public List<Link> linksAfter(Optional<Link> last, int rowsMax) {
        Sql behind = last.map(link -> Sql.of(
                        "(i.hash > UNHEX(?) OR i.hash = UNHEX(?) AND i.gtin > ?)",
                        link.hash(),
                        link.hash(),
                        link.gtin()))
                .orElse(Sql.of("TRUE"));
        return Sql.of(
                        "SELECT i.hash, i.gtin, i.ref, i.item_index, i.link FROM serial_index i LEFT JOIN serial_adoption a ON a.ref = i.ref WHERE i.link <> '' AND ? AND "
                                + IN_FORCE + " ORDER BY i.hash, i.gtin LIMIT ?",
                        behind,
                        rowsMax)
                .list(
                        session,
                        row -> new Link(
                                HexFormat.of().formatHex(row.getBytes("hash")),
                                row.getLong("gtin"),
                                new BatchRef(row.getString("ref")),
                                row.getInt("item_index"),
                                LabelLink.valueOf(row.getString("link"))));
    }

    boolean hasSupplyLinks(BatchRef ref) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM supply_link WHERE ref = ?)", ref)
                        .number(session)
                == 1;
    }
}
