package com.jitrace.app.restore;

import com.jitrace.app.consumer.availability.RestoreDataGap;
import com.jitrace.app.goods.catalogue.CatalogueRestorer;
import com.jitrace.app.goods.code.CodeIssueJob;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.sync.outbox.OutboxRestoreRepository;
import com.jitrace.app.sync.outbox.OutboxRestoreRepository.Certified;
import com.jitrace.app.sync.outbox.OutboxRestoreRepository.OpenDecision;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;

/** Brings restored databases up to the blocks that were taken over from a newer chain. Each step is repeatable. */
@ApplicationScoped
class LaterBlockReplayer {
    private static final Logger LOG = Logger.getLogger(LaterBlockReplayer.class.getName());
    private static final int BLOCKS_AT_ONCE = 50;
    private static final long BLOCK_WAIT_MILLIS_MAX = 30_000;

    private final Databases databases;
    private final ChainGateway chain;
    private final Projector projector;
    private final OrganisationDirectory organisationDirectory;
    private final CatalogueRestorer catalogueRestorer;
    private final CodeIssueJob codeIssueJob;
    private final OutboxRestoreRepository outboxRestoreRepository;

    @Inject
    LaterBlockReplayer(
            Databases databases,
            ChainGateway chain,
            Projector projector,
            OrganisationDirectory organisationDirectory,
            CatalogueRestorer catalogueRestorer,
            CodeIssueJob codeIssueJob,
            OutboxRestoreRepository outboxRestoreRepository) {
        this.databases = databases;
        this.chain = chain;
        this.projector = projector;
        this.organisationDirectory = organisationDirectory;
        this.catalogueRestorer = catalogueRestorer;
        this.codeIssueJob = codeIssueJob;
        this.outboxRestoreRepository = outboxRestoreRepository;
    }

    /** A node that has joined its network again fetches the blocks first. */
    void awaitChain(PendingRestore.Blocks blocks) {
        try {
            for (long height = chain.head().height();
                    height < blocks.last();
                    height = chain.head().height()) {
                LOG.info("catching up: block " + height + " of " + blocks.last());
                if (!chain.awaitBlockAfter(blocks.last() - 1, BLOCK_WAIT_MILLIS_MAX)
                        && chain.head().height() == height) {
                    throw new StartRefusedException("The restore needs block " + blocks.last()
                            + ", and this node has only " + height + ": start it when it can reach the other nodes");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the chain was fetched", e);
        }
    }

    void project(OrganisationId organisation) {
        projector.follow(organisation);
    }

    /** Call it when all are projected. Returns {@link RestoreDataGap#incomplete}. */
    Set<String> recover(PendingRestore.Blocks blocks) {
        Recovery recovery = new Recovery();
        long next = blocks.after() + 1;
        while (next <= blocks.last()) {
            LOG.info("finishing the restore: block " + next + " of " + blocks.last());
            for (CertifiedBlock block : chain.blocks(next, (int) Math.min(BLOCKS_AT_ONCE, blocks.last() - next + 1))) {
                block.batches().forEach(batch -> recovery.read(new Certified(batch, block.height(), block.time())));
                next++;
            }
        }
        return recovery.incomplete;
    }

    /** One pass over the blocks. */
    private final class Recovery {
        private final Set<String> incomplete = new HashSet<>();
        private final Set<String> productsWithAnchor = new HashSet<>();
        private final Map<PartyId, Optional<OrganisationId>> authors = new HashMap<>();
        private final Map<OrganisationId, List<OpenDecision>> open = new HashMap<>();

        void read(Certified certified) {
            PartyId party = new PartyId(certified.batch().author());
            // empty for an organisation that is younger than the backup
            Optional<OrganisationId> author = authors.computeIfAbsent(
                    party, id -> organisationDirectory.partyById(id).map(Party::organisation));
            author.ifPresent(organisation -> finishDecisions(organisation, certified));
            for (Statement statement : certified.batch().statements()) {
                if (statement instanceof ProductStatement product && incomplete.add(product.product())) {
                    author.ifPresent(
                            brand -> catalogueRestorer.recover(brand, party, new ProductId(product.product())));
                } else if (statement instanceof IssueCodesStatement issue
                        && !(author.isPresent() && codeIssueJob.recover(author.get(), certified, issue))) {
                    incomplete.add(issue.batch());
                }
            }
            author.ifPresent(brand -> noteAdoptions(brand, certified.batch().statements()));
        }

        /** On the chain an adoption is a lot by itself, and then an issue. An ordinary lot and order may look the same. */
        private void noteAdoptions(OrganisationId brand, List<Statement> statements) {
            for (Statement statement : statements) {
                if (statement instanceof LotStatement lot && statements.size() == 1) {
                    productsWithAnchor.add(lot.product());
                } else if (statement instanceof IssueCodesStatement issue
                        && productsWithAnchor.remove(issue.product())) {
                    catalogueRestorer
                            .gtinOf(brand, new ProductId(issue.product()))
                            .ifPresent(incomplete::add);
                }
            }
        }

        private void finishDecisions(OrganisationId organisation, Certified certified) {
            List<OpenDecision> before = open.computeIfAbsent(
                    organisation, first -> databases.readOnly(first, outboxRestoreRepository::open));
            if (!before.isEmpty()) {
                open.put(
                        organisation,
                        databases.inTransaction(organisation, () -> outboxRestoreRepository.finish(before, certified)));
            }
        }
    }
}
