package com.jitrace.app.goods.adoption;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.goods.code.CommitmentTree;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndex;
import com.jitrace.app.goods.serial.store.SerialTextReader;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Tells which goods have adopted serials, and opens their commitments. Sessions are on the brand's database. */
@ApplicationScoped
public class AdoptedSerialLookup {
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
    private final SerialTextReader serialTextReader;
    private final QueryCache cache;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    AdoptedSerialLookup(
            SerialIndex index,
            SerialTextReader serialTextReader,
            QueryCache cache,
            SerialAdoptionRepository serialAdoptionRepository,
            BatchLotAndProductQueries batchLotAndProductQueries) {

        this.index = index;
        this.serialTextReader = serialTextReader;
        this.cache = cache;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    public Optional<SerialOpening> open(IssuedItem item) {
        return index.adoption(item.ref())
                .flatMap(adoption -> anchorLeaf(adoption).map(leaf -> {
                    int block = item.index() / SerialCipher.BLOCK_SERIALS;
                    SerialMerkleLeaves leaves = new SerialMerkleLeaves(
                            serialTextReader.secret(item.brand()).orElseThrow(),
                            adoption,
                            block,
                            serialTextReader.block(item.brand(), adoption, block));
                    CommitmentTree tree = trees.get(
                            adoption.anchor(),
                            anchor -> CommitmentTree.read(
                                    adoption.count(), serialAdoptionRepository.tree(adoption.ref())));
                    return new SerialOpening(
                            leaves.serial(item.index()).name(),
                            HexFormat.of().formatHex(leaves.salt(item.index())),
                            tree.path(item.index(), leaves),
                            leaf);
                }));
    }

    private Optional<Long> anchorLeaf(SerialAdoption adoption) {
        return cache.get(
                CertifiedLot.LEAF,
                List.of(adoption.anchor()),
                () -> batchLotAndProductQueries.findLot(adoption.anchor()).map(CertifiedLot::leafIndex));
    }
}
