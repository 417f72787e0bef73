package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.ruleset.PublishedRuleSet;
import com.jitrace.app.extension.ruleset.RuleSetAppliedEvent;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tries the signed-in brand's draft, and makes it the next version. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class RuleSetPublicationService {
    public static final String DRY_RUN = "rules.dry-run";

    private final UnitOfWork unitOfWork;
    private final RuleSetRepository ruleSets;
    private final EventPublisher eventPublisher;
    private final JobService jobService;
    private final OrganisationDirectory organisationDirectory;
    private final ChainRulesVersion rules;
    private final CommitmentFactory commitmentFactory;
    private final Outbox outbox;

    @Inject
    RuleSetPublicationService(
            UnitOfWork unitOfWork,
            RuleSetRepository ruleSets,
            JobService jobService,
            ChainRulesVersion rules,
            CommitmentFactory commitmentFactory,
            Outbox outbox,
            OrganisationDirectory organisationDirectory,
            EventPublisher eventPublisher) {
        this.eventPublisher = eventPublisher;
        this.organisationDirectory = organisationDirectory;
        this.unitOfWork = unitOfWork;
        this.ruleSets = ruleSets;
        this.jobService = jobService;
        this.rules = rules;
        this.commitmentFactory = commitmentFactory;
        this.outbox = outbox;
    }

    /** Empty without a draft. */
    public Optional<Job> startDryRun() {
        return unitOfWork.inTransaction(() -> ruleSets.draft().isEmpty()
                ? Optional.empty()
                : Optional.of(jobService.start(
                        new JobRequest(DRY_RUN, String.valueOf(ruleSets.nextNumber()), CanonicalJson.EMPTY, 1))));
    }

    /** The version applies when its note is final; one that changes only fields of products and lots applies at once. */
    public SaveResult publish() {
        SignedInUser who = unitOfWork.user();
        PartyId party = organisationDirectory.brandParty(who.organisation());
        return unitOfWork.inTransaction(() -> {
            RuleSetDraft stored = ruleSets.lockDraft();
            if (stored.isEmpty()) {
                return SaveResult.NotStored.of("", "own-rules.no-draft");
            } else if (ruleSets.hasPending()) {
                return SaveResult.NotStored.of("", "own-rules.pending");
            }
            PackFile draft = stored.getFile().orElseThrow();
            PackFile inForce =
                    ruleSets.inForce().map(RuleSetRepository.StoredFile::file).orElse(PackFile.EMPTY);
            int number = ruleSets.nextNumber();
            Instant now = Instant.ofEpochMilli(unitOfWork.now());
            List<Long> submissions = new ArrayList<>();
            if (!needsNote(draft, inForce)) {
                eventPublisher.publish(new RuleSetAppliedEvent(ruleSets.addWithoutNote(draft, who.accountId(), now)));
            } else if (!rules.haveNotes()) {
                return SaveResult.NotStored.of("", "own-rules.chain-too-old");
            } else if (stored.getDryRun().isEmpty() && needsDryRun(draft, inForce)) {
                return SaveResult.NotStored.of("", "own-rules.try-first");
            } else {
                String content = stored.getContent().orElseThrow();
                String commitment = commitmentFactory.createCommitment(note(number, content));
                long note = outbox.add(
                        who.organisation(), party, "rules", who, List.of(new DocumentCommitmentStatement(commitment)));
                PublishedRuleSet version = new PublishedRuleSet(number, content, who.accountId(), now);
                version.awaitNote(commitment, note);
                ruleSets.add(version);
                submissions.add(note);
            }
            stored.discard();
            return new SaveResult.Stored(List.of(String.valueOf(number)), 1, 0, submissions);
        });
    }

    /** docs/spec/documents.md defines what the note of a version commits to. */
    static CanonicalJson note(int version, String content) {
        return CanonicalJson.EMPTY
                .with(
                        "packFile",
                        Hash.over(content.getBytes(StandardCharsets.UTF_8)).hex())
                .with("version", version);
    }

    private static boolean needsNote(PackFile draft, PackFile inForce) {
        return !draft.rules().equals(inForce.rules())
                || !draft.steps().equals(inForce.steps())
                || !draft.files().equals(inForce.files());
    }

    /** Without rules there is nothing to try. */
    static boolean needsDryRun(PackFile draft, PackFile inForce) {
        return !draft.rules().isEmpty() && needsNote(draft, inForce);
    }
}
