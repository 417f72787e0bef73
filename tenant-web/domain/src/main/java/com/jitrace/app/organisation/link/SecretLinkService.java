package com.jitrace.app.organisation.link;

import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Issues, opens and ends links in the caller's transaction, whose use case has checked the permission. Only a secret's hash is stored, so a link
 * cannot be shown again.
 */
@ApplicationScoped
public class SecretLinkService {
    /** @param expiresAt milliseconds since 1970 */
    public record IssuedLink(SecretLinkPurpose purpose, SecretText secret, long expiresAt) {
        /** The link without the site's name. */
        public String address() {
            return purpose.address(secret.reveal());
        }
    }

    private final Databases databases;
    private final SecretLinkRepository secretLinkRepository;
    private final Clock clock;
    private final RandomGenerator random;

    @Inject
    SecretLinkService(
            Databases databases, SecretLinkRepository secretLinkRepository, Clock clock, RandomGenerator random) {
        this.databases = databases;
        this.secretLinkRepository = secretLinkRepository;
        this.clock = clock;
        this.random = random;
    }

    public IssuedLink issue(NewSecretLink link) {
        String secret = link.secretPrefix + SecretTokens.random(random);
        long now = clock.millis();
        long expiresAt = now + link.term.toMillis();
        secretLinkRepository.insert(SecretTokens.sha256(secret), link, now, expiresAt);
        return new IssuedLink(link.purpose, new SecretText(secret), expiresAt);
    }

    /** Issues it, and ends the earlier links of its purpose and subject. */
    public IssuedLink replace(NewSecretLink link) {
        end(link.purpose, link.subject);
        return issue(link);
    }

    /** What this secret opens; empty for a link that is unknown, has another purpose or has ended. */
    public <T> Optional<T> open(String secret, SecretLinkHandler<T> handler) {
        return find(secret, handler.purpose()).flatMap(handler::open);
    }

    /** The same for a link in this organisation's database. Call it outside transactions, because the handler reads other databases too. */
    public <T> Optional<T> openAt(OrganisationId organisation, String secret, SecretLinkHandler<T> handler) {
        return databases
                .readOnly(organisation, () -> find(secret, handler.purpose()))
                .flatMap(handler::open);
    }

    private Optional<SecretLink> find(String secret, SecretLinkPurpose purpose) {
        return secretLinkRepository.findOpen(purpose, SecretTokens.sha256(secret), clock.millis());
    }

    /** Counts one use; false if a simultaneous request has ended the link or taken its last use. */
    public boolean use(SecretLink link) {
        return secretLinkRepository.countUse(link, clock.millis());
    }

    /** The links of these subjects that are neither expired, ended nor used up. Their handler has not been asked. */
    public List<SecretLink> listOpen(SecretLinkPurpose purpose, List<String> subjects) {
        return secretLinkRepository.listOpen(purpose, subjects, clock.millis());
    }

    /** The open links that wait for a confirmation, the oldest first. */
    public List<SecretLink> listPending(SecretLinkPurpose purpose) {
        return secretLinkRepository.listPending(purpose, clock.millis());
    }

    /** Also counts those that have ended. */
    public long count(SecretLinkPurpose purpose, String subject) {
        return secretLinkRepository.count(purpose, subject);
    }

    public void confirm(SecretLink link) {
        secretLinkRepository.confirm(link);
    }

    /** From now on the link works as long as this grantor holds. */
    public void passTo(SecretLink link, String accountId, int generation, String keyLine) {
        secretLinkRepository.setGrantor(link, accountId, generation, keyLine);
    }

    public void end(SecretLinkPurpose purpose, String subject) {
        secretLinkRepository.endOfSubject(purpose, subject, clock.millis());
    }

    public void endGrantedBy(List<String> accountIds) {
        secretLinkRepository.endOfAccounts(accountIds, clock.millis());
    }

    public void endGrantedWithKey(String accountId, String keyLine) {
        secretLinkRepository.endOfKey(accountId, keyLine, clock.millis());
    }

    /** In the control database, for the links into this organisation. */
    public void endAfterRestore(OrganisationId organisation) {
        secretLinkRepository.endOfPurposes(endingWithRestore(), organisation.value(), clock.millis());
    }

    /** In an organisation's database. */
    public void endAfterRestore() {
        secretLinkRepository.endOfPurposes(endingWithRestore(), "", clock.millis());
    }

    private static List<String> endingWithRestore() {
        return Stream.of(SecretLinkPurpose.values())
                .filter(SecretLinkPurpose::endsWithRestore)
                .map(Enum::name)
                .toList();
    }
}
