package com.jitrace.app.goods.code;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;

/**
 * Caches the commitment trees that are used most. A tree has half a megabyte for a million codes and never changes, and without the cache most of
 * the time for a verdict would go into reading and hashing it.
 */
@ApplicationScoped
class CommitmentTreeCache {
    private final CodeMerkleTreeRepository codeMerkleTreeRepository;
    /** Enough for the trees of about thirty million codes. */
    private static final long BYTES_MAX = 32L << 20;

    private static final long CHUNK_BYTES_MAX = 4L << 20;

    /** The brand is part of the key, so that a cached tree is found only for the organisation from whose database it was read. */
    private record Whose(OrganisationId brand, BatchRef ref) {}

    private final Cache<Whose, CommitmentTree> trees = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Whose whose, CommitmentTree tree) -> tree.bytes())
            .build();

    private record ChunkOf(Whose batch, int number) {}

    /** The items on one shelf have neighbouring numbers, and deriving the 64 codes of their chunk is the largest part of a proof. */
    private final Cache<ChunkOf, CommitmentTree.Chunk> chunks = Caffeine.newBuilder()
            .maximumSize(CHUNK_BYTES_MAX / CommitmentTree.Chunk.BYTES)
            .executor(Runnable::run)
            .build();

    @Inject
    CommitmentTreeCache(CodeMerkleTreeRepository codeMerkleTreeRepository) {
        this.codeMerkleTreeRepository = codeMerkleTreeRepository;
    }

    /**
     * The inclusion path of an item; in a transaction on its brand's database.
     *
     * @param derive makes the item's chunk of that tree if it is not cached
     */
    List<Hash> path(IssuedItem item, Function<CommitmentTree, CommitmentTree.Chunk> derive) {
        Whose batch = new Whose(item.brand(), item.ref());
        CommitmentTree tree = trees.get(batch, missing -> codeMerkleTreeRepository.treeOf(item));
        ChunkOf chunk = new ChunkOf(batch, item.index() / CommitmentTree.CHUNK);
        return tree.path(item.index(), chunks.get(chunk, missing -> derive.apply(tree)));
    }
}
