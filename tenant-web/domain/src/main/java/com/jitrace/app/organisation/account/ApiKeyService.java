package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lets people make, replace and revoke their API keys, and administrators see and revoke all keys of the organisation. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class ApiKeyService {
    /** A replaced key works until its end. A suspended one waits for an administrator after a restore. */
    public enum State {
        VALID,
        REPLACED,
        EXPIRED,
        REVOKED,
        SUSPENDED
    }

    /**
     * An API key without its secret.
     *
     * @param owner sign-in name
     * @param usedAt to the minute; 0 when no use is known
     */
    public record Key(
            String id, String owner, String label, Set<ApiKeyScope> scopes, long expiresAt, long usedAt, State state) {
        public boolean works() {
            return state == State.VALID || state == State.REPLACED;
        }
    }

    /** How long a replaced key works beside its successor. */
    static final Duration OVERLAP = Duration.ofDays(7);

    private static final int KEYS_MAX = 50;

    private final Databases databases;
    private final SecurityLog log;
    private final CurrentUser user;
    private final TeamService teamService;
    private final ApiKeyIssuer apiKeyIssuer;
    private final AccountRepository accountRepository;
    private final ApiKeyRepository apiKeyRepository;

    @Inject
    ApiKeyService(
            Databases databases,
            SecurityLog log,
            CurrentUser user,
            TeamService teamService,
            ApiKeyIssuer apiKeyIssuer,
            AccountRepository accountRepository,
            ApiKeyRepository apiKeyRepository) {
        this.databases = databases;
        this.log = log;
        this.user = user;
        this.teamService = teamService;
        this.apiKeyIssuer = apiKeyIssuer;
        this.accountRepository = accountRepository;
        this.apiKeyRepository = apiKeyRepository;
    }

    /** Returns the secret, which cannot be shown again. Empty when there are too many keys. */
    public Optional<String> create(ApiKeySettings wish) {
        RequestOrigin.requireRecentFactor();
        SignedInUser who = user.required();
        if (databases.inControlTransaction(
                () -> accountRepository.find(who.accountId()).orElseThrow().federated())) {
            throw new AccessDeniedException("a key would outlast the removal of this person at the identity provider");
        }
        if (own().stream().filter(Key::works).count() >= KEYS_MAX) {
            return Optional.empty();
        }
        String key = databases.inControlTransaction(() -> apiKeyIssuer.add(who.accountId(), wish));
        log.record(who, SecurityEvent.Kind.KEY_CREATED, wish.label());
        return Optional.of(key);
    }

    /** Returns the secret of a successor with the same label, scopes and lifetime. Empty unless this is an own valid key without a successor. */
    public Optional<String> rotate(String id) {
        RequestOrigin.requireRecentFactor();
        SignedInUser who = user.required();
        return databases.inControlTransaction(() -> apiKeyRepository
                .lockAmong(ofOwner(), id)
                .filter(key -> state(key) == State.VALID)
                .map(key -> {
                    databases.afterCommit(() -> log.record(who, SecurityEvent.Kind.KEY_ROTATED, key.label()));
                    return apiKeyIssuer.replace(key, OVERLAP);
                }));
    }

    /** The person's keys, newest first. */
    public List<Key> own() {
        return databases.inControlTransaction(() -> described(ofOwner()));
    }

    /** The keys of all people of the organisation that have not ended; for administrators. */
    public List<Key> ofOrganisation() {
        teamService.leader();
        return databases.inControlTransaction(() -> described(ofTeam())).stream()
                .filter(Key::works)
                .toList();
    }

    /** False when the person has no such key. A program keeps the keys that were made with it, because that is a way to change keys. */
    public boolean revokeOwn(String id) {
        return revoke(this::ofOwner, id, RequestOrigin.current().keyLine().isEmpty());
    }

    /** False when the organisation has no such key; for administrators. */
    public boolean revokeAny(String id) {
        teamService.leader();
        return revoke(this::ofTeam, id, true);
    }

    private boolean revoke(Supplier<List<ApiKey>> among, String id, boolean withItsKeys) {
        List<String> labels = databases.inControlTransaction(() -> {
            List<ApiKey> ending = apiKeyRepository.lockAmong(among.get(), id).filter(key -> !key.revoked()).stream()
                    .flatMap(key -> withItsKeys
                            ? Stream.concat(
                                    Stream.of(key),
                                    ApiKeyIssuer.madeWith(key, apiKeyRepository.ofAccounts(List.of(key.accountId())))
                                            .stream())
                            : Stream.of(key))
                    .filter(key -> !key.revoked())
                    .toList();
            ending.forEach(key -> apiKeyIssuer.revoke(key));
            return ending.stream().map(ApiKey::label).toList();
        });
        labels.forEach(label -> log.record(user.required(), SecurityEvent.Kind.KEY_REVOKED, label));
        return !labels.isEmpty();
    }

    private List<ApiKey> ofOwner() {
        return apiKeyRepository.ofAccounts(List.of(user.required().accountId()));
    }

    private List<ApiKey> ofTeam() {
        return apiKeyRepository.ofAccounts(
                accountRepository.ofOrganisation(user.required().organisation()).stream()
                        .map(Account::id)
                        .toList());
    }

    private List<Key> described(List<ApiKey> keys) {
        return keys.stream()
                .map(key -> new Key(
                        key.id(),
                        accountRepository.find(key.accountId()).orElseThrow().login(),
                        key.label(),
                        key.scopes(),
                        key.expiresAt(),
                        key.usedAt(),
                        state(key)))
                .toList();
    }

    private State state(ApiKey key) {
        if (apiKeyIssuer.isSuspended(key)) {
            return State.SUSPENDED;
        }
        if (!apiKeyIssuer.isValid(key)) {
            return key.revoked() ? State.REVOKED : State.EXPIRED;
        }
        return key.replaced() ? State.REPLACED : State.VALID;
    }
}
