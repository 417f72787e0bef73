package com.jitrace.app.sync.document;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Optional;
import org.hibernate.Session;

/** Stores the documents to which entries refer by their SHA-256, in the caller's transaction. */
@ApplicationScoped
public class ChainReferencedDocumentRepository {
    private final Clock clock;
    private final Session session;

    @Inject
    ChainReferencedDocumentRepository(Clock clock, Session session) {
        this.clock = clock;
        this.session = session;
    }

    /** Stores a document and returns its SHA-256 for the chain; the same document twice is one row. */
    public String storeDocument(CanonicalJson document) {
        String hash = Hash.over(document.canonical()).hex();
        // no look first: a transaction beside this one may store the same document
        Sql.of(
                        "INSERT INTO document (hash, content, created_at) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE hash = hash",
                        hash,
                        document.toString(),
                        clock.millis())
                .execute(session);
        return hash;
    }

    /** The document with this SHA-256, if this database has it. */
    public Optional<CanonicalJson> document(String hash) {
        return Optional.ofNullable(session.find(ChainReferencedDocument.class, hash))
                .map(found -> CanonicalJson.parse(found.content().getBytes(StandardCharsets.UTF_8)));
    }
}
