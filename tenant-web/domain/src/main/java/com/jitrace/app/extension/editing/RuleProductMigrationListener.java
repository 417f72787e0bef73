package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.ruleset.PublishedRuleSet;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Set;

/**
 * Replaces the names of products in stored rules by GTINs, when a migration's event asks for it. A published version cannot change, because its hash
 * is on the chain, so the rules with GTINs become the next version.
 */
@ApplicationScoped
class RuleProductMigrationListener implements DomainEventListener {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final RuleSetRepository ruleSets;
    private final RuleProductResolver ruleProductResolver;
    private final CommitmentFactory commitmentFactory;
    private final Outbox outbox;

    @Inject
    RuleProductMigrationListener(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            RuleSetRepository ruleSets,
            RuleProductResolver ruleProductResolver,
            CommitmentFactory commitmentFactory,
            Outbox outbox) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.ruleSets = ruleSets;
        this.ruleProductResolver = ruleProductResolver;
        this.commitmentFactory = commitmentFactory;
        this.outbox = outbox;
    }

    @Override
    public String name() {
        return "rule-products";
    }

    @Override
    public Set<String> types() {
        return Set.of(DomainEvent.PRIVATE + "rules.name-products");
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartyId party = organisationDirectory.brandParty(brand);
        return databases.inTransaction(brand, () -> {
            RuleSetDraft draft = ruleSets.lockDraft();
            if (ruleSets.hasPending()) {
                return Result.TRY_LATER;
            }
            draft.getFile().map(ruleProductResolver::withGtins).ifPresent(draft::replace);
            ruleSets.newest().map(PublishedRuleSet::getFile).ifPresent(inForce -> {
                PackFile withGtins = ruleProductResolver.withGtins(inForce);
                if (!withGtins.equals(inForce)) {
                    publish(brand, party, PackFileWriter.write(withGtins));
                }
            });
            return Result.DONE;
        });
    }

    private void publish(OrganisationId brand, PartyId party, String content) {
        int number = ruleSets.nextNumber();
        String commitment = commitmentFactory.createCommitment(RuleSetPublicationService.note(number, content));
        PublishedRuleSet version = new PublishedRuleSet(number, content, "", Instant.ofEpochMilli(unitOfWork.now()));
        version.awaitNote(commitment, outbox.addAgain(brand, party, new DocumentCommitmentStatement(commitment)));
        ruleSets.add(version);
    }
}
