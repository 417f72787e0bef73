package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The upper nodes of a batch's commitment tree. They have a table of their own because they are large and only proofs need them. */
@Entity
@Table(name = "code_tree")
public class CommitmentTreeNodes {
    @Id
    private String ref;

    private byte[] upperNodes;

    @SuppressWarnings("NullAway.Init")
    protected CommitmentTreeNodes() {}

    CommitmentTreeNodes(BatchRef ref, CommitmentTree tree) {
        this.ref = ref.value();
        this.upperNodes = tree.stored();
    }

    BatchRef ref() {
        return new BatchRef(ref);
    }
}
