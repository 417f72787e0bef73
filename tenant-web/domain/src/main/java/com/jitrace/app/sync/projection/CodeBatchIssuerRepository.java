package com.jitrace.app.sync.projection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.routing.BlockEntrySlice;
import com.jitrace.app.sync.routing.EntryPosition;
import com.jitrace.chain.entry.IssueCodesStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the organisation that issued a batch of codes; a projection of the chain in the control database. */
@ApplicationScoped
public class CodeBatchIssuerRepository {

    private static final long KNOWN_MAX = 100_000;

    private final Databases databases;
    private final Session session;

    /** Only found owners are cached: they never change, while an unknown reference may be issued in the next block. */
    private final Cache<BatchRef, OrganisationId> known =
            Caffeine.newBuilder().maximumSize(KNOWN_MAX).build();

    @Inject
    CodeBatchIssuerRepository(Databases databases, Session session) {
        this.databases = databases;
        this.session = session;
    }

    /** The organisation that issued the batch; empty when the chain has no such batch, or its issuer is no organisation of this platform. */
    public Optional<OrganisationId> owner(BatchRef ref) {
        Optional<OrganisationId> before = Optional.ofNullable(known.getIfPresent(ref));
        Optional<OrganisationId> owner = before.or(() ->
                databases.readOnlyControl(() -> Optional.ofNullable(session.find(CodeBatchIssuer.class, Sql.ascii(ref)))
                        .map(CodeBatchIssuer::organisation)));
        owner.ifPresent(organisation -> known.put(ref, organisation));
        return owner;
    }

    long height() {
        return databases.inControlTransaction(() -> cursor().height());
    }

    /** Stores the owners of the batches that a block issues, in a transaction on the control database. */
    void apply(BlockEntrySlice block) {
        for (EntryPosition line : block.entries()) {
            if (line.statement() instanceof IssueCodesStatement issue) {
                Party brand = session.find(Party.class, issue.brand());
                if (brand != null) {
                    session.persist(
                            new CodeBatchIssuer(new BatchRef(issue.batch()), brand.organisation(), block.height()));
                }
            }
        }
    }

    ControlProjectionCursor cursor() {
        return session.find(ControlProjectionCursor.class, ControlProjectionCursor.ONLY);
    }

    ControlProjectionCursor lockCursor() {
        return RowLocks.lock(session, ControlProjectionCursor.class, ControlProjectionCursor.ONLY)
                .orElseThrow();
    }
}
