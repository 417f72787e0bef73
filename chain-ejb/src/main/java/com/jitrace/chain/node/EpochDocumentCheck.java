package com.jitrace.chain.node;

import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.signing.ParsedBatch;
import java.io.IOException;
import java.util.Optional;

/** Checks whether a stopped node can accept its epoch documents, as far as its blocks reach. */
public final class EpochDocumentCheck {
    private EpochDocumentCheck() {}

    /** Why it cannot; empty if it can. A document for a height that the node has not reached yet is checked when it gets there. */
    public static Optional<String> fault(StoredChain archive) throws IOException {
        Optional<String> haltReason = archive.blocks().haltReason();
        return haltReason.isPresent()
                ? haltReason
                : new CertifiedChain(
                                archive, new Ledger(ParsedBatch::signedBy, archive.epochs()), id -> Optional.empty())
                        .recover();
    }
}
