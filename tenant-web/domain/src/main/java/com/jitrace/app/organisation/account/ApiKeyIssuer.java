package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Stores API keys. The calling use case has checked the permission. */
@ApplicationScoped
public class ApiKeyIssuer {

    private final Databases databases;
    private final Clock clock;
    private final RandomGenerator random;
    private final IdGenerator idGenerator;
    private final AccountRepository accountRepository;
    private final ApiKeyRepository apiKeyRepository;
    private final SupportGrantRepository supportGrantRepository;
    private final SecretLinkService secretLinkService;

    @Inject
    ApiKeyIssuer(
            Databases databases,
            Clock clock,
            RandomGenerator random,
            IdGenerator idGenerator,
            AccountRepository accountRepository,
            ApiKeyRepository apiKeyRepository,
            SupportGrantRepository supportGrantRepository,
            SecretLinkService secretLinkService) {
        this.supportGrantRepository = supportGrantRepository;
        this.databases = databases;
        this.clock = clock;
        this.random = random;
        this.idGenerator = idGenerator;
        this.accountRepository = accountRepository;
        this.apiKeyRepository = apiKeyRepository;
        this.secretLinkService = secretLinkService;
    }

    /** Creates an API key with all permissions of an account, for the start of an installation. The key cannot be shown again. */
    public String issue(String login, String label, Duration validFor) {
        return databases.inControlTransaction(() -> {
            Account account = accountRepository
                    .findByLogin(login)
                    .orElseThrow(() -> new IllegalArgumentException("there is no account " + login));
            return add(account.id(), new ApiKeySettings(label, Set.of(ApiKeyScope.ALL), validFor));
        });
    }

    String add(String accountId, ApiKeySettings wish) {
        String key = "jtk_" + SecretTokens.random(random);
        String id = idGenerator.next();
        apiKeyRepository.insert(new ApiKey(SecretTokens.sha256(key), id, accountId, wish, clock.millis()));
        return key;
    }

    /** Returns the secret of the successor; the key itself works for {@code overlap} at most. */
    String replace(ApiKey key, Duration overlap) {
        String secret = add(key.accountId(), key.replace(clock.millis(), overlap));
        key.succeededBy(apiKeyRepository.find(SecretTokens.sha256(secret)).orElseThrow());
        return secret;
    }

    /** Also ends the links and the support access that were given with it, unless a successor has taken them over. */
    void revoke(ApiKey key) {
        key.revoke(clock.millis());
        if (!key.replaced()) {
            secretLinkService.endGrantedWithKey(key.accountId(), key.keyLine());
            supportGrantRepository.deleteOfKey(key.accountId(), key.keyLine());
        }
    }

    /** The keys that were made with this one, also through others; never the caller's own. */
    static List<ApiKey> madeWith(ApiKey key, List<ApiKey> ofAccount) {
        List<ApiKey> found = new ArrayList<>(List.of(key));
        for (int i = 0; i < found.size(); i++) {
            ApiKey maker = found.get(i);
            found.addAll(ofAccount.stream()
                    .filter(one -> !maker.replaced()
                            && one.wasMadeWith(maker)
                            && !found.contains(one)
                            && !one.keyLine().equals(RequestOrigin.current().keyLine()))
                    .toList());
        }
        return found.subList(1, found.size());
    }

    boolean isSuspended(ApiKey key) {
        return key.isSuspendedAt(clock.millis());
    }

    boolean isValid(ApiKey key) {
        return key.validAt(clock.millis());
    }
}
