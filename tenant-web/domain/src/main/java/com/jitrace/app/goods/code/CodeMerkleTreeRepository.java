package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code code_tree} in the open database. */
@Dependent
class CodeMerkleTreeRepository {

    private final Session session;

    @Inject
    CodeMerkleTreeRepository(Session session) {
        this.session = session;
    }

    /** Selects only the column: the session would keep a second copy of an entity, to find changes. */
    CommitmentTree treeOf(IssuedItem item) {
        return CommitmentTree.read(
                item.batchCount(),
                session.createQuery("select t.upperNodes from CommitmentTreeNodes t where t.ref = :ref", byte[].class)
                        .setParameter("ref", Sql.ascii(item.ref()))
                        .getSingleResult());
    }

    void insert(CommitmentTreeNodes codeTree) {
        session.persist(codeTree);
    }
}
