package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.StockEvent;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Reads entries from an organisation's read model.
 *
 * @param own its parties
 * @param captured the names of entries that have their events already
 */
record RecordedEntryQueries(
        DespatchRepository despatchRepository,
        ItemEventRepository itemEventRepository,
        Session session,
        Set<String> own,
        Set<String> captured) {
    /** The log indices of the next entries about goods. */
    static Sql after(long leaf, int rowsMax) {
        return Sql.of(
                "? ORDER BY 1 LIMIT ?",
                Sql.joined(
                        " UNION ",
                        List.of(
                                next("rm_event", "leaf_index", leaf, rowsMax),
                                next("rm_stock_event", "leaf_index", leaf, rowsMax),
                                next("rm_recall", "leaf_index", leaf, rowsMax),
                                next("rm_recall", "lifted_leaf", leaf, rowsMax))),
                rowsMax);
    }

    private static Sql next(String table, String column, long leaf, int rowsMax) {
        return Sql.of(
                "(SELECT DISTINCT " + column + " FROM " + table + " WHERE " + column + " > ? ORDER BY 1 LIMIT ?)",
                leaf,
                rowsMax);
    }

    List<RecordedEntry> read(long leaf) {
        List<ItemEvent> steps = itemEventRepository.after(
                new ItemEvent.Id(leaf, -1),
                Math.toIntExact(Sql.of("SELECT COUNT(*) FROM rm_event WHERE leaf_index = ?", leaf)
                        .number(session)));
        // a partial lift ends the whole flag, and sets a new one for the rest
        Stream<Optional<RecordedEntry>> found = steps.isEmpty()
                ? Stream.of(
                        ofStock(leaf),
                        ofRecall(leaf, "lift", "lifted_leaf", "lifted_at"),
                        ofRecall(leaf, "recall", "leaf_index", "block_time"))
                : Stream.of(ofItems(steps));
        return found.flatMap(Optional::stream).filter(RecordedEntry::isEvent).toList();
    }

    private Optional<RecordedEntry> ofItems(List<ItemEvent> steps) {
        ItemEvent first = steps.getFirst();
        Set<String> refs = steps.stream().map(ItemEvent::ref).collect(Collectors.toSet());
        long ownBatches =
                Sql.of("SELECT COUNT(*) FROM rm_batch WHERE ref IN (?)", refs).number(session);
        boolean takesPart =
                Stream.of(first.author(), first.toParty(), first.sender()).anyMatch(own::contains);
        if (captured.contains(first.entry()) || (ownBatches == 0 && !takesPart)) {
            return Optional.empty();
        }
        RecordedEntry entry = new RecordedEntry(new RecordedEntry.Head(
                first.leafIndex(), first.act(), first.happenedAt(), first.author(), first.region()));
        // the chain takes an observation or a return also from a party that never held the items
        entry.showsSerials = ownBatches == refs.size()
                || (takesPart
                        && (!Set.of("observe", "return", "correct").contains(first.act())
                                || steps.stream()
                                        .allMatch(step ->
                                                own.contains(step.prior().custodian()))));
        if (first.act().endsWith("assemble")) {
            entry.showsSerials = takesPart || (entry.showsSerials && ownsBothSides(first.leafIndex()));
            return withParts(entry);
        }
        steps.stream()
                .filter(step -> step.viaUnit().isEmpty())
                .forEach(step -> entry.items.add(new Selection.Range(step.ref(), step.first(), step.last())));
        steps.stream()
                .map(ItemEvent::viaUnit)
                .filter(id -> !id.isEmpty())
                .distinct()
                .forEach(id -> entry.units.add(unit(id)));
        switch (first.act()) {
            case "pack", "unpack" -> entry.fields.add("parentID", unit(first.packedIn()));
            case "ship" -> {
                addParties(entry, first.sender(), first.toParty());
                addNumbers(entry, first.entry());
            }
            case "release", "commission" -> addLot(entry);
            default -> {
                // the goods say all
            }
        }
        return Optional.of(entry);
    }

    private boolean ownsBothSides(long leaf) {
        return Sql.of(
                                "SELECT COUNT(*) FROM rm_part WHERE ? AND (part_ref NOT IN (SELECT ref FROM rm_batch) OR parent_ref NOT IN (SELECT ref FROM rm_batch))",
                                partsOf(leaf))
                        .number(session)
                == 0;
    }

    /** By way of the entry's items where parts are taken out, because only these columns have an index. */
    private Sql partsOf(long leaf) {
        return Sql.of(
                "(leaf_index = ? OR out_leaf = ? AND part_ref IN (?))",
                leaf,
                leaf,
                Sql.of("SELECT DISTINCT ref FROM rm_event WHERE leaf_index = ?", leaf)
                        .texts(session));
    }

    private Optional<RecordedEntry> withParts(RecordedEntry entry) {
        long leaf = entry.head.leaf();
        entry.items.addAll(Sql.of(
                        "SELECT part_ref, part_first, part_last, parent_ref, parent_index FROM rm_part WHERE ?",
                        partsOf(leaf))
                .list(session, row -> {
                    entry.parentItem = Optional.of(new Selection.Range(
                            row.getString("parent_ref"), row.getInt("parent_index"), row.getInt("parent_index")));
                    return new Selection.Range(
                            row.getString("part_ref"), row.getInt("part_first"), row.getInt("part_last"));
                }));
        for (StockEvent counted : stock(leaf)) {
            StockEvent.Flow flow = counted.flow();
            String[] item = (flow.to().contains("/") ? flow.to() : flow.from()).split("/", -1);
            entry.parentItem =
                    Optional.of(new Selection.Range(item[0], Integer.parseInt(item[1]), Integer.parseInt(item[1])));
            entry.quantities.put(lot(counted.lot()), flow.qty());
        }
        return entry.parentItem.map(parent -> entry);
    }

    private List<StockEvent> stock(long leaf) {
        return session.createQuery("from StockEvent e where e.id.leafIndex = :leaf", StockEvent.class)
                .setParameter("leaf", leaf)
                .list();
    }

    private Optional<RecordedEntry> ofStock(long leaf) {
        return stock(leaf).stream().findFirst().flatMap(counted -> {
            StockEvent.Flow flow = counted.flow();
            boolean built = !counted.act().equals("stock");
            RecordedEntry entry = new RecordedEntry(new RecordedEntry.Head(
                    leaf, built ? counted.act() : act(flow), counted.blockTime(), counted.author(), counted.region()));
            entry.quantities.put(lot(counted.lot()), flow.qty());
            if (entry.head.act().equals("ship")) {
                addParties(entry, flow.from(), flow.to());
            }
            return built ? withParts(entry) : Optional.of(entry);
        });
    }

    private static String act(StockEvent.Flow flow) {
        if (flow.from().isEmpty()) {
            return "commission";
        }
        return flow.to().isEmpty() ? "stock-out" : "ship";
    }

    private record Recalled(String scope, Selection.Range target, long at) {}

    private Optional<RecordedEntry> ofRecall(long leaf, String act, String leafColumn, String timeColumn) {
        List<Recalled> all = Sql.of(
                        "SELECT scope, target, first_index, last_index, " + timeColumn + " FROM rm_recall WHERE "
                                + leafColumn + " = ?",
                        leaf)
                .list(
                        session,
                        row -> new Recalled(
                                row.getString(1),
                                new Selection.Range(row.getString(2), row.getInt(3), row.getInt(4)),
                                row.getLong(5)));
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long at = Math.max(
                all.getFirst().at(),
                Sql.of(
                                "SELECT MAX(lifted_at) + 1 FROM rm_recall WHERE lifted_leaf = ? AND ?",
                                leaf,
                                act.equals("recall"))
                        .number(session));
        RecordedEntry entry = new RecordedEntry(new RecordedEntry.Head(leaf, act, at, "", ""));
        entry.fields.add(
                "persistentDisposition",
                JsonFactory.object()
                        .add(
                                act.equals("lift") ? "unset" : "set",
                                JsonFactory.array().add("recalled")));
        long batchCount = Sql.of(
                        "SELECT MAX(count) FROM rm_batch WHERE ref = ?",
                        all.getFirst().target().ref())
                .number(session);
        entry.showsSerials = batchCount > 0;
        for (Recalled one : all) {
            String id = one.target().ref();
            switch (one.scope()) {
                case "items" -> entry.items.add(one.target());
                case "unit" -> entry.units.add(unit(id));
                case "lot" -> entry.quantities.put(lot(id), 0L);
                case "product" ->
                    entry.quantities.put(
                            link("SELECT CONCAT('/01/', gtin) FROM product WHERE id = ?", "product", id), 0L);
                default -> {
                    if (batchCount > 0) {
                        entry.items.add(new Selection.Range(id, 0, (int) batchCount - 1));
                    } else {
                        entry.quantities.put("urn:jitrace:batch:" + id, 0L);
                    }
                }
            }
        }
        return Optional.of(entry);
    }

    /** Only when all its items are in one lot. */
    private void addLot(RecordedEntry entry) {
        List<String> lots = entry.items.stream()
                .flatMap(some -> Sql.of(
                        "SELECT DISTINCT lot FROM rm_run WHERE ref = ? AND first_index BETWEEN (SELECT MAX(first_index) FROM rm_run WHERE ref = ? AND first_index <= ?) AND ?",
                        some.ref(),
                        some.ref(),
                        some.first(),
                        some.last())
                        .texts(session)
                        .stream())
                .distinct()
                .limit(2)
                .toList();
        ProductionLot lot = lots.size() == 1 ? session.find(ProductionLot.class, lots.getFirst()) : null;
        if (lot != null) {
            JsonObjectBuilder ilmd = JsonFactory.object().add("cbvmda:lotNumber", lot.label());
            lot.days().expires().ifPresent(day -> ilmd.add("cbvmda:itemExpirationDate", day.toString()));
            entry.fields.add("ilmd", ilmd);
        }
    }

    private void addNumbers(RecordedEntry entry, String name) {
        despatchRepository
                .adviceOf(name)
                .filter(DespatchAdvice::hasNumber)
                .ifPresent(advice -> entry.fields.add(
                        "bizTransactionList",
                        JsonFactory.array(Stream.of(
                                        Map.entry("po", advice.order()), Map.entry("desadv", advice.despatch()))
                                .filter(one -> !one.getValue().isEmpty())
                                .map(one -> JsonFactory.object()
                                        .add("type", one.getKey())
                                        .add(
                                                "bizTransaction",
                                                one.getValue().matches("(urn|https?):[^\\s<>\"]+")
                                                        ? one.getValue()
                                                        : "urn:jitrace:number:" + escaped(one.getValue()))
                                        .build())
                                .toList())));
    }

    private void addParties(RecordedEntry entry, String from, String to) {
        entry.fields.add("sourceList", party("source", from)).add("destinationList", party("destination", to));
    }

    /** The location is named only where the party has exactly one site, because a shipment goes to a party and not to a site. */
    private JsonArrayBuilder party(String member, String party) {
        JsonArrayBuilder list = JsonFactory.array()
                .add(JsonFactory.object().add("type", "possessing_party").add(member, EpcisEvent.PARTY_URN + party));
        List<String> glns = Sql.of(
                        "SELECT gln FROM site WHERE party = ? AND closed = 0 AND copied = 0 LIMIT 2",
                        own.contains(party) ? "" : party)
                .texts(session);
        return glns.size() == 1 && !glns.getFirst().isEmpty()
                ? list.add(
                        JsonFactory.object().add("type", "location").add(member, Epc.HOST + "/414/" + glns.getFirst()))
                : list;
    }

    private String unit(String id) {
        return Sql.of("SELECT sscc FROM unit_label WHERE unit_id = ?", id)
                .first(session, row -> row.getString("sscc"))
                .filter(number -> !UnitNumber.isOwn(number))
                .map(number -> LabelText.printed(number)
                        .filter(PrintedSerial::hasGtin)
                        .map(serial -> serial.uri(Epc.HOST))
                        .orElse(Epc.HOST + "/00/" + number))
                .orElse("urn:jitrace:unit:" + id);
    }

    private String link(String query, String kind, String id) {
        return Sql.of(query, id).texts(session).stream()
                .findFirst()
                .map(path -> Epc.HOST + path)
                .orElse("urn:jitrace:" + kind + ":" + id);
    }

    private String lot(String id) {
        return Sql.of(
                        "SELECT p.gtin, l.label FROM production_lot l JOIN product p ON p.id = l.product_id WHERE l.id = ?",
                        id)
                .list(
                        session,
                        row -> Epc.HOST + "/01/" + row.getString("gtin") + "/10/" + escaped(row.getString("label")))
                .stream()
                .findFirst()
                .orElse("urn:jitrace:lot:" + id);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Holds what each {@link RecordedEntryQueries} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final DespatchRepository despatchRepository;
        private final ItemEventRepository itemEventRepository;
        private final Session session;

        @Inject
        Factory(DespatchRepository despatchRepository, ItemEventRepository itemEventRepository, Session session) {
            this.despatchRepository = despatchRepository;
            this.itemEventRepository = itemEventRepository;
            this.session = session;
        }

        RecordedEntryQueries create(Set<String> own, Set<String> captured) {
            return new RecordedEntryQueries(despatchRepository, itemEventRepository, session, own, captured);
        }
    }
}
