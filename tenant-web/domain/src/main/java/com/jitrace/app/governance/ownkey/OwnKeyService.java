package com.jitrace.app.governance.ownkey;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.outbox.PendingCountersignatureService;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.OwnKeyChainState;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Registers, replaces and gives up the signed-in brand's own key. While there is a key, a change waits for its signature. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class OwnKeyService {
    private static final String PROOF_TAG = "jitrace/v1/possession\n";

    /** @param proof its signature over the tag and the brand's party, so that a mistyped key cannot lock the brand out */
    public record OfferedKey(String publicKey, String proof) {}

    public sealed interface Outcome {}

    public record Accepted(long submission) implements Outcome {}

    public record NotChanged(FieldFault fault) implements Outcome {
        NotChanged(String field, String key) {
            this(FieldFault.of(field, key));
        }
    }

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final PendingCountersignatureService pendingCountersignatureService;
    private final ChainRulesVersion rules;
    private final SecurityLog log;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    OwnKeyService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            PendingCountersignatureService pendingCountersignatureService,
            ChainRulesVersion rules,
            SecurityLog log,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.pendingCountersignatureService = pendingCountersignatureService;
        this.rules = rules;
        this.log = log;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    public PartyId brandParty() {
        return organisationDirectory.brandParty(unitOfWork.user().organisation());
    }

    public OwnKeyChainState current() {
        return unitOfWork.inTransaction(() -> ownKeyChainStateRepository.at(unitOfWork.now()));
    }

    /** Registers the first key, or asks to replace the present one. */
    public Outcome use(OfferedKey key) {
        return refusal(key).orElseGet(() -> change(current(), Optional.of(key.publicKey()), false));
    }

    public Outcome giveUp() {
        return change(current(), Optional.empty(), false);
    }

    /** @param next the key that follows after the delay; empty for none */
    public Outcome reportLost(Optional<OfferedKey> next) {
        return next.flatMap(this::refusal).orElseGet(() -> change(current(), next.map(OfferedKey::publicKey), true));
    }

    /** Asks to keep a key that was reported lost. */
    public Outcome veto() {
        OwnKeyChainState key = current();
        return key.lapses().isEmpty() ? new NotChanged("", "ownkey.not-lost") : change(key, key.pub(), false);
    }

    private Optional<Outcome> refusal(OfferedKey key) {
        if (!SignatureVerifier.isKey(key.publicKey())) {
            return Optional.of(new NotChanged("publicKey", "ownkey.key-bad"));
        }
        return SignatureVerifier.verify(key.publicKey(), PROOF_TAG + brandParty(), key.proof())
                ? Optional.empty()
                : Optional.of(new NotChanged("proof", "ownkey.proof-bad"));
    }

    private Outcome change(OwnKeyChainState before, Optional<String> next, boolean lost) {
        RequestOrigin.requireRecentFactor();
        if (!rules.haveOwnKeys()) {
            return new NotChanged("", "ownkey.rules-too-old");
        } else if (before.pub().isEmpty() && (lost || next.isEmpty())) {
            return new NotChanged("", "ownkey.none");
        }
        OwnKeyChangeStatement change = new OwnKeyChangeStatement(brandParty().value(), next, before.seq() + 1, lost);
        return unitOfWork.inTransaction(() -> {
            Optional<Long> submission = pendingCountersignatureService.addKeyChange(unitOfWork.user(), change);
            if (submission.isEmpty()) {
                return new NotChanged("", "ownkey.busy");
            }
            log.recordInTransaction(
                    unitOfWork.user(),
                    lost ? SecurityEvent.Kind.OWN_KEY_LOST : SecurityEvent.Kind.OWN_KEY_CHANGE,
                    next.orElse(""));
            return new Accepted(submission.get());
        });
    }
}
