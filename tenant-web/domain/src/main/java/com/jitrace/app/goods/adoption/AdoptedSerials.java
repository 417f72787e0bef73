package com.jitrace.app.goods.adoption;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.code.CommitmentTree;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.goods.serial.store.SerialSecret;
import com.jitrace.app.goods.serial.store.SerialTexts;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Tells which goods have adopted serials, and opens their commitments. Sessions are on the brand's database. */
@ApplicationScoped
public class AdoptedSerials {
    public static final List<String> EXPORTED_TABLES = Stream.concat(
                    SerialAdoptionRepository.EXPORTED_TABLES.stream(), Stream.of("serial_permit"))
            .toList();

    private static final long TREE_BYTES_MAX = 32L << 20;

    /**
     * Shows that a serial belongs to its item (docs/spec/proof.md).
     *
     * @param salt in hex
     * @param leaf log index of the entry with the root
     */
    public record SerialOpening(String name, String salt, List<Hash> path, long leaf) {}

    private final Cache<String, CommitmentTree> trees = Caffeine.newBuilder()
            .maximumWeight(TREE_BYTES_MAX)
            .weigher((String anchor, CommitmentTree tree) -> tree.bytes())
            .build();

    private final SerialIndex index;
    private final SerialTexts texts;
    private final QueryCache cache;

    @Inject
    AdoptedSerials(SerialIndex index, SerialTexts texts, QueryCache cache) {

        this.index = index;
        this.texts = texts;
        this.cache = cache;
    }

    /**
     * Any adoption of serials like this one, a guessable one if there is one.
     *
     * @param gtin "" for those that stand alone
     */
    public static Optional<Adoption> weakestOf(Session session, String gtin) {
        return new SerialAdoptionRepository(session)
                        .where(Sql.of(
                                "state = 'SENT' AND ? ORDER BY guessable DESC LIMIT 1",
                                gtin.isEmpty() ? Sql.of("NOT with_gtin") : Sql.of("with_gtin AND gtin = ?", gtin)))
                        .stream()
                        .findFirst();
    }

    /** The batches that have serials. */
    public static Set<String> batches(Session session) {
        return new SerialAdoptionRepository(session)
                .where(Sql.of("state = 'SENT'")).stream().map(Adoption::ref).collect(Collectors.toSet());
    }

    /** Those of the products that have serials beside their GTIN. */
    public static List<String> gtins(Session session) {
        return new SerialAdoptionRepository(session).gtins();
    }

    /** The batches of a product whose serials this partner or the brand has brought. */
    public static List<String> batchesFor(Session session, String party, String product) {
        return new SerialAdoptionRepository(session)
                .where(Sql.of("state = 'SENT' AND product_id = ? AND party IN ('', ?)", product, party)).stream()
                        .map(Adoption::ref)
                        .toList();
    }

    public Optional<SerialOpening> open(Session session, IssuedItem item) {
        return index.adoption(session, item.ref())
                .flatMap(adoption -> anchorLeaf(session, adoption).map(leaf -> {
                    int block = item.index() / SerialSecret.BLOCK_SERIALS;
                    SerialLeaves leaves = new SerialLeaves(
                            texts.secret(session, item.brand()).orElseThrow(),
                            adoption,
                            block,
                            texts.block(session, item.brand(), adoption, block));
                    CommitmentTree tree = trees.get(
                            adoption.anchor(),
                            anchor -> CommitmentTree.read(
                                    adoption.count(), new SerialAdoptionRepository(session).tree(adoption.ref())));
                    return new SerialOpening(
                            leaves.serial(item.index()).name(),
                            HexFormat.of().formatHex(leaves.salt(item.index())),
                            tree.path(item.index(), leaves),
                            leaf);
                }));
    }

    private Optional<Long> anchorLeaf(Session session, Adoption adoption) {
        return cache.get(
                session,
                CertifiedLot.LEAF,
                List.of(adoption.anchor()),
                () -> Optional.ofNullable(session.find(CertifiedLot.class, adoption.anchor()))
                        .map(CertifiedLot::leafIndex));
    }
}
