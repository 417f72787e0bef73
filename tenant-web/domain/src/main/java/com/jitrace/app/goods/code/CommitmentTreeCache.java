package com.jitrace.app.goods.code;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/**
 * Caches the commitment trees that are used most. A tree has half a megabyte for a million codes and never changes, and without the cache most of
 * the time for a verdict would go into reading and hashing it.
 */
@ApplicationScoped
class CommitmentTreeCache {
    private final CodeMerkleTreeRepository codeMerkleTreeRepository;
    /** Enough for the trees of about thirty million codes. */
    private static final long BYTES_MAX = 32L << 20;

    /** The brand is part of the key, so that a cached tree is found only for the organisation from whose database it was read. */
    private record Whose(OrganisationId brand, BatchRef ref) {}

    private final Cache<Whose, CommitmentTree> trees = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Whose whose, CommitmentTree tree) -> tree.bytes())
            .build();

    @Inject
    CommitmentTreeCache(CodeMerkleTreeRepository codeMerkleTreeRepository) {
        this.codeMerkleTreeRepository = codeMerkleTreeRepository;
    }

    /** The tree of an item's batch; in a transaction on its brand's database. */
    CommitmentTree of(IssuedItem item) {
        return trees.get(new Whose(item.brand(), item.ref()), whose -> codeMerkleTreeRepository.treeOf(item));
    }
}
