package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the account behind the API key of a request. */
@ApplicationScoped
public class ApiKeyAuthenticator {
    private static final Duration KEY_USE_NOTED_EACH = Duration.ofMinutes(1);
    private static final QueryCache.Query<Optional<Found>> BY_HASH =
            new QueryCache.Query<>("api_key", "account", "organisation");

    /** The account of an API key, and what the key can be used for. */
    public record KeyHolder(SignedInUser who, Set<ApiKeyScope> scopes, String keyLine) {
        public KeyHolder {
            scopes = Set.copyOf(scopes);
        }
    }

    private final Databases databases;
    private final QueryCache cache;
    private final Clock clock;
    private final BackgroundExecutor background;
    private final ApiKeyRepository apiKeyRepository;

    @Inject
    ApiKeyAuthenticator(
            Databases databases,
            QueryCache cache,
            Clock clock,
            BackgroundExecutor background,
            ApiKeyRepository apiKeyRepository) {
        this.databases = databases;
        this.cache = cache;
        this.clock = clock;
        this.background = background;
        this.apiKeyRepository = apiKeyRepository;
    }

    /** The account of an API key, if the key is neither expired nor revoked and the account is not disabled. */
    public Optional<KeyHolder> holder(String key) {
        return holderOfHash(SecretTokens.sha256(key));
    }

    /** The same by the key's id, for work that is done in its name without a request. */
    public Optional<KeyHolder> holderById(String id) {
        return databases.readOnlyControl(() -> apiKeyRepository.hashOf(id)).flatMap(this::holderOfHash);
    }

    public Optional<String> idOf(String key) {
        return databases.readOnlyControl(() -> apiKeyRepository.idOf(SecretTokens.sha256(key)));
    }

    /** The id of the key that has replaced this one, over all rotations; its own if none has. */
    public String newestSuccessor(String id) {
        return databases
                .readOnlyControl(() -> apiKeyRepository.successorOf(id))
                .map(this::newestSuccessor)
                .orElse(id);
    }

    private Optional<KeyHolder> holderOfHash(String hash) {
        return databases
                .readOnlyControl(() -> cache.get(BY_HASH, List.of(hash), () -> apiKeyRepository.findWithHolder(hash)))
                .filter(found ->
                        found.key().validAt(clock.millis()) && !found.account().disabled())
                .map(found -> {
                    noteUse(found.key());
                    return new KeyHolder(
                            found.account().signedIn(found.organisationName()),
                            found.key().scopes(),
                            found.key().keyLine());
                });
    }

    record Found(ApiKey key, Account account, String organisationName) {}

    private void noteUse(ApiKey key) {
        long now = clock.millis();
        if (now - key.usedAt() >= KEY_USE_NOTED_EACH.toMillis()) {
            background.execute(() -> databases.inControlTransaction(() -> apiKeyRepository.noteUse(key.hash(), now)));
        }
    }
}
