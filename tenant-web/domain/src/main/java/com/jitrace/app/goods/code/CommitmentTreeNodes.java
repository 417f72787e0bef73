package com.jitrace.app.goods.code;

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

    CommitmentTreeNodes(String ref, CommitmentTree tree) {
        this.ref = ref;
        this.upperNodes = tree.stored();
    }

    String ref() {
        return ref;
    }
}
