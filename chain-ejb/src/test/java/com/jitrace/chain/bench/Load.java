package com.jitrace.chain.bench;

import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Statements of several brands, each about {@link #ITEMS} codes of its own, signed before the measurement starts. */
final class Load {
    static final int ITEMS = 1_000_000;
    static final int BRANDS = 4;
    static final int BATCHES_PER_ROW = 3;
    private static final int ENTRY_ITEMS = 100_000;
    private static final EventDetails IN_PARIS = EventDetails.none().withPlace(EventPlace.of("FR-IDF"));

    private final ChainGateway gateway;
    private final SecretKey operator;
    private final Map<String, BatchSigner> signers = new HashMap<>();
    private int nonces;
    private final int[] nextItem = new int[BRANDS];

    Load(ChainGateway gateway, SecretKey operator) {
        this(gateway, operator, 0);
    }

    /** @param firstItem of each brand; several loads on one chain must begin far enough apart */
    Load(ChainGateway gateway, SecretKey operator, int firstItem) {
        this.gateway = gateway;
        this.operator = operator;
        this.nonces = firstItem * BRANDS * BATCHES_PER_ROW;
        Arrays.fill(nextItem, firstItem);
    }

    private static Hash hash(String name) {
        return Hash.over(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String id(String name) {
        return hash(name).hex().substring(0, 32);
    }

    private Statement approved(GovernanceStatement statement) {
        return GovernanceOperatorSet.sign(statement, gateway.genesis().chainId(), "op1", operator);
    }

    private SignedBatch sign(String author, List<Statement> statements) {
        return signers.computeIfAbsent(
                        author, a -> new BatchSigner(gateway.genesis().chainId(), id(a), id(a + " key"), key(a)))
                .sign(id("nonce " + nonces++), System.currentTimeMillis() + 590_000, statements);
    }

    private static SecretKey key(String name) {
        return SecretKey.ofSeed(hash(name).bytes());
    }

    private static String ref(int brand) {
        return "BENC" + brand;
    }

    /** A random item of a random brand, as a key of the state. */
    static String item(RandomGenerator random) {
        return "item/" + ref(random.nextInt(BRANDS)) + "/" + random.nextInt(ITEMS);
    }

    /** Registers all parties, and issues and releases the codes. */
    List<SignedBatch> beginning() {
        List<SignedBatch> batches = new ArrayList<>();
        String shopPub = key("shop").publicKey().base64();
        batches.add(sign(
                "shop",
                List.of(approved(
                        NewPartyStatement.partner(id("shop"), hash("name").hex(), id("shop key"), shopPub)))));
        for (int i = 0; i < BRANDS; i++) {
            String brand = "brand " + i;
            String pub = key(brand).publicKey().base64();
            String licence = id(brand + " licence");
            String product = id(brand + " product");
            String hash = hash("sheet").hex();
            long until = System.currentTimeMillis() + 9_000_000_000L;
            batches.add(sign(
                    brand,
                    List.of(
                            approved(NewPartyStatement.brand(id(brand), brand, List.of(), id(brand + " key"), pub)),
                            approved(new CodeLicenceStatement(List.of(), licence, id(brand), ITEMS, until)),
                            new ProductStatement(product, Optional.empty(), Optional.empty(), hash),
                            new IssueCodesStatement(ref(i), id(brand), ITEMS, licence, product, hash))));
            for (int first = 0; first < ITEMS; first += ENTRY_ITEMS) {
                EventGoods goods = items(i, first, first + ENTRY_ITEMS - 1);
                batches.add(sign(brand, List.of(new ReleaseStatement(goods, Optional.empty(), EventDetails.none()))));
            }
        }
        return batches;
    }

    private static EventGoods items(int brand, int first, int last) {
        return EventGoods.items(ref(brand), IndexRanges.of(first, last));
    }

    /**
     * Batches whose entries each move items of their own. Three batches form a row: the items are sold, returned and shipped to the shop. The rows
     * of the brands alternate, so a row's index modulo {@link #BRANDS} is its author.
     *
     * @param entriesEach number of entries in a batch
     * @param itemsEach number of items that an entry moves
     */
    List<SignedBatch> stories(int rows, int entriesEach, int itemsEach) {
        List<SignedBatch> signed = new ArrayList<>();
        for (int row = 0; row < rows; row++) {
            int brand = row % BRANDS;
            String author = "brand " + brand;
            int first = nextItem[brand];
            nextItem[brand] += entriesEach * itemsEach;
            if (nextItem[brand] > ITEMS) {
                throw new IllegalStateException("no more items");
            }
            signed.add(sign(author, each(brand, first, entriesEach, itemsEach, g -> new SellStatement(g, IN_PARIS))));
            signed.add(sign(
                    author,
                    each(brand, first, entriesEach, itemsEach, g -> new ReturnStatement(g, EventDetails.none()))));
            signed.add(sign(
                    author,
                    each(
                            brand,
                            first,
                            entriesEach,
                            itemsEach,
                            g -> new ShipStatement(g, id("shop"), EventDetails.none()))));
        }
        return signed;
    }

    private static List<Statement> each(
            int brand, int first, int entries, int itemsEach, Function<EventGoods, Statement> what) {
        return IntStream.range(0, entries)
                .mapToObj(i -> what.apply(items(brand, first + i * itemsEach, first + (i + 1) * itemsEach - 1)))
                .toList();
    }
}
