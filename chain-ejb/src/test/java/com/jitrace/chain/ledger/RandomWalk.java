package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.issue;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement.Contents;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.UnpackStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** Parties make random statements. After each accepted one the ledger's state must agree with the {@link Sketch}, and its invariants must hold. */
final class RandomWalk {
    private static final int ITEMS = 24;
    private static final String LOT = id("lot");
    private static final Map<String, String> NAMES = Map.of(BRAND, "brand", SHOP, "shop", CARRIER, "carrier");
    private static final List<String> PARTIES = List.of(BRAND, SHOP, CARRIER);

    private final Random random;
    private final World world = new World().started();
    private final Sketch sketch = new Sketch(ITEMS);
    private final List<ChainEntryReference> said = new ArrayList<>();
    private final List<String> authors = new ArrayList<>();
    private final Map<String, Integer> taken;
    private long issued = 100;

    /** @param taken counts the accepted statements by type */
    RandomWalk(long seed, Map<String, Integer> taken) {
        this.taken = taken;
        random = new Random(seed);
        List<AuthorisableAct> all = List.of(
                AuthorisableAct.ASSEMBLE,
                AuthorisableAct.CANCEL,
                AuthorisableAct.CORRECT,
                AuthorisableAct.DESTROY,
                AuthorisableAct.DISASSEMBLE,
                AuthorisableAct.OBSERVE,
                AuthorisableAct.PACK,
                AuthorisableAct.RECEIVE,
                AuthorisableAct.RETURN,
                AuthorisableAct.SELL,
                AuthorisableAct.SHIP,
                AuthorisableAct.STOCK,
                AuthorisableAct.UNPACK);
        for (String party : List.of(SHOP, CARRIER)) {
            world.allowed("brand", auth(id("all of " + party), party, all.toArray(new AuthorisableAct[0])));
        }
        world.allowed("brand", new LotStatement(LOT, PRODUCT, Optional.empty()));
        sketch.items.forEach((index, thing) -> thing.history.add(Hash.ZERO));
    }

    private <T> T one(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private EventDetails details(String author) {
        EventDetails paris = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));
        return author.equals(BRAND) ? paris : paris.withAuth(id("all of " + author));
    }

    private EventGoods.Loose some(int first) {
        int last = Math.min(ITEMS - 1, first + random.nextInt(4) / 2);
        return (EventGoods.Loose) EventGoods.items(REF, IndexRanges.of(first, last));
    }

    private String unit() {
        return id("unit " + random.nextInt(6));
    }

    /** Usually returns a party that may act; random parties would be refused nearly always. */
    private String whoCould(Sketch.Thing thing, boolean addressee) {
        String could = addressee ? thing.addressee : thing.custodian;
        return random.nextInt(8) == 0 || could.isEmpty() ? one(PARTIES) : could;
    }

    private Statement moved(String act, int first, String unit, boolean whole, String author) {
        EventGoods goods = whole ? EventGoods.unit(unit) : some(first);
        EventDetails details = details(author);
        return switch (act) {
            case "ship" -> new ShipStatement(goods, one(PARTIES), details);
            case "receive" -> new ReceiveStatement(goods, details);
            case "observe" -> new ObserveStatement(goods, "inspection", details);
            case "correct" -> new CorrectStatement(goods, last(author), details);
            case "sell" -> new SellStatement(some(first), details);
            case "return" -> new ReturnStatement(some(first), details);
            case "cancel" -> new CancelStatement(some(first), details);
            default -> new DestroyStatement(some(first), details);
        };
    }

    /** One of the author's last entries. */
    private ChainEntryReference last(String author) {
        for (int i = said.size() - 1; i >= Math.max(0, said.size() - 6); i--) {
            if (authors.get(i).equals(author) && random.nextInt(3) > 0) {
                return said.get(i);
            }
        }
        return said.isEmpty() ? new ChainEntryReference("0".repeat(64), 0) : one(said);
    }

    private Statement packed(boolean into, int first, String unit, String author) {
        Contents contents = random.nextInt(4) == 0 ? Contents.of(unit()) : Contents.of(some(first));
        return contents.units().contains(unit)
                ? new ObserveStatement(EventGoods.unit(unit), "inspection", details(author))
                : into
                        ? new PackGoodsStatement(unit, contents, details(author))
                        : new UnpackStatement(unit, contents, details(author));
    }

    private Statement built(boolean into, int first, ItemReference parent, String author) {
        List<AssemblyStatement.Quantity> screws =
                random.nextBoolean() ? List.of(new AssemblyStatement.Quantity(LOT, 1 + random.nextInt(5))) : List.of();
        boolean items = screws.isEmpty() || random.nextBoolean();
        AssemblyStatement.Parts parts =
                new AssemblyStatement.Parts(items ? some(first).items() : List.of(), screws);
        return into
                ? new AssembleStatement(parent, parts, details(author))
                : new DisassembleStatement(parent, parts, details(author));
    }

    private Statement flowed(String author) {
        CountedPartsStatement.Flow flow = one(List.of(CountedPartsStatement.Flow.values()));
        Optional<String> to = flow == CountedPartsStatement.Flow.OVER ? Optional.of(one(PARTIES)) : Optional.empty();
        return new CountedPartsStatement(LOT, flow, 1 + random.nextInt(9), to, details(author));
    }

    private Statement claimed(int index) {
        ItemReference name = new ItemReference(REF, index);
        String k = key("anna").publicKey().base64();
        long q = world.item(index).optionalWhole("q").orElse(0L);
        byte[] content =
                DomainSeparationTag.CLAIM.before(OwnerClaimStatement.signed(world.genesis.chainId(), name, k, q));
        return new OwnerClaimStatement(
                name,
                Optional.empty(),
                k,
                Base64.getEncoder().encodeToString(key("anna").sign(content)));
    }

    /** An item for which the act is possible, if there is one. */
    private int likely(String act) {
        List<Integer> fitting = sketch.items.entrySet().stream()
                .filter(e -> switch (act) {
                    case "receive" -> !e.getValue().addressee.isEmpty();
                    case "return" -> e.getValue().status.equals("sold");
                    case "unpack" -> e.getValue().inside.length() == 32;
                    case "disassemble" -> e.getValue().inside.contains("/");
                    default -> e.getValue().status.equals("released");
                })
                .map(Map.Entry::getKey)
                .toList();
        return fitting.isEmpty() || random.nextInt(6) == 0 ? random.nextInt(ITEMS) : one(fitting);
    }

    void step(int number) {
        String act = one(List.of(
                "ship",
                "ship",
                "ship",
                "receive",
                "receive",
                "receive",
                "observe",
                "correct",
                "correct",
                "sell",
                "return",
                "end",
                "pack",
                "pack",
                "pack",
                "unpack",
                "unpack",
                "assemble",
                "disassemble",
                "stock",
                "claim",
                "issue"));
        int first = likely(act);
        Sketch.Thing item = sketch.item(first);
        boolean packed = item.inside.length() == 32 && random.nextInt(4) > 0;
        String unit = packed ? item.inside : unit();
        boolean whole = (packed || random.nextInt(3) == 0) && sketch.units.containsKey(unit);
        String author = whoCould(whole ? sketch.unit(unit) : item, act.equals("receive"));
        Statement statement = switch (act) {
            case "pack", "unpack" -> packed(act.equals("pack"), first, unit, author);
            case "assemble" -> built(true, first, new ItemReference(REF, random.nextInt(6)), author);
            case "disassemble" -> built(false, first, consumer(item), author);
            case "stock" -> flowed(author);
            case "claim" -> random.nextInt(4) == 0 ? claimed(first) : flowed(author);
            case "issue" -> issue("AAAA" + "ABCDEFGHJK".charAt(number % 10), 1 + random.nextInt(400));
            case "end" -> moved(one(List.of("cancel", "destroy", "observe")), first, unit, whole, author);
            default -> moved(act, first, unit, whole, author);
        };
        say(
                statement instanceof OwnerClaimStatement || statement instanceof IssueCodesStatement ? BRAND : author,
                statement);
    }

    private static ItemReference consumer(Sketch.Thing item) {
        return item.inside.contains("/") ? ItemReference.parse(item.inside) : new ItemReference(REF, 0);
    }

    private void say(String author, Statement statement) {
        SignedBatch batch = world.batch(NAMES.getOrDefault(author, author), statement);
        Hash before = world.state.seal();
        Optional<BatchRefusal> refusal = world.execute(batch);
        if (refusal.isPresent()) {
            assertThat(world.state.seal()).as("after %s", refusal.get()).isEqualTo(before);
            taken.merge("refused", 1, Integer::sum);
            return;
        }
        taken.merge(statement.type(), 1, Integer::sum);
        ChainEntryReference name = new ChainEntryReference(batch.batchId(), 0);
        sketch.draw(
                statement, author, name, MerkleLogTree.leafHash(batch.entries().get(0)));
        issued += statement instanceof IssueCodesStatement issue ? issue.count() : 0;
        said.add(name);
        authors.add(author);
    }

    /** The ledger writes only one key when a unit moves. The result must be the same as if it wrote every item. */
    void itemsAreWhereTheSketchSaysTheyAre() {
        EntryContext reader = new EntryContext(
                world.state,
                world.genesis.chainId(),
                BRAND,
                new ExecutionTime(1, world.time),
                new EntryUndoValues(Hash.ZERO));
        sketch.items.forEach((index, thing) -> {
            LedgerItem item = new LedgerItem(world.item(index));
            CustodyRules holding = CustodyRules.of(reader, item);
            assertThat(item.status()).as("status of %d", index).isEqualTo(thing.status);
            assertThat(item.fields().optionalText("u").orElse(""))
                    .as("unit of %d", index)
                    .isEqualTo(thing.inside);
            if (!thing.inside.contains("/")) {
                assertThat(holding.custodian()).as("custodian of %d", index).contains(thing.custodian);
                assertThat(holding.addressee().orElse(""))
                        .as("addressee of %d", index)
                        .isEqualTo(thing.addressee);
            }
        });
    }

    void historiesAreTheHashesOfTheirEntries() {
        sketch.items.forEach((index, thing) -> history(world.item(index), thing.history, 1));
        sketch.units.forEach((unit, thing) -> history(world.value("unit." + unit), thing.history, 0));
    }

    /** The first entry of an item is its release, before the walk. */
    private void history(CanonicalJson value, List<Hash> leaves, int skipped) {
        CanonicalJson fields = skipped == 0
                ? CanonicalJson.EMPTY.with("h", "").with("n", 0)
                : CanonicalJson.EMPTY.with("h", world.item(99).text("h")).with("n", 1);
        for (Hash leaf : leaves.subList(skipped, leaves.size())) {
            fields = LedgerItem.remembered(fields, leaf);
        }
        assertThat(value.text("h")).isEqualTo(fields.text("h"));
        assertThat(value.whole("n")).isEqualTo(fields.whole("n"));
    }

    void nothingIsIssuedOrStockedBeyondWhatThereIs() {
        CanonicalJson licence = world.value("licence." + World.LICENCE);
        assertThat(licence.whole("issued")).isEqualTo(issued).isLessThanOrEqualTo(licence.whole("granted"));
        long sum = 0;
        for (Map.Entry<String, Long> stock : sketch.stock.entrySet()) {
            long qty = world.state
                    .value("stock." + LOT + "." + stock.getKey())
                    .map(v -> v.whole("qty"))
                    .orElse(0L);
            assertThat(qty).isEqualTo(stock.getValue()).isNotNegative();
            sum += qty;
        }
        assertThat(sum).isEqualTo(sketch.stockIn - sketch.stockOut);
    }
    /**
     * Runs walks with these seeds and names the seed of a failing one. Returns how often each type of statement was accepted, and under "refused"
     * how often one was not.
     */
    static Map<String, Integer> walks(long firstSeed, int walks, int steps) {
        Map<String, Integer> taken = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + walks; seed++) {
            try {
                RandomWalk walk = new RandomWalk(seed, taken);
                for (int step = 0; step < steps; step++) {
                    walk.step(step);
                    walk.itemsAreWhereTheSketchSaysTheyAre();
                }
                walk.historiesAreTheHashesOfTheirEntries();
                walk.nothingIsIssuedOrStockedBeyondWhatThereIs();
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        return taken;
    }
}
