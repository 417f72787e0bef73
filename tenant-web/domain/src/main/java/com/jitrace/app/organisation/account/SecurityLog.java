package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Writes the security log of each organisation into its own database; the hash of each entry covers the one before it. */
@ApplicationScoped
public class SecurityLog {
    /** An entry was added to the security log. */
    public record EntryWritten(long entry, String hash) implements DomainEvent {
        public static final String TYPE = PRIVATE + "security.entry-written";

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public String key() {
            return hash;
        }
    }

    /** Stands for the account when the installation itself did something. */
    static final String INSTALLATION = "0".repeat(32);

    static final Duration PERSONAL_DATA_KEPT = Duration.ofDays(730);
    private static final Logger LOG = Logger.getLogger(SecurityLog.class.getName());
    private static final int WAITING_REFUSALS_MAX = 10_000;

    private final LinkedBlockingQueue<Runnable> refusals = new LinkedBlockingQueue<>(WAITING_REFUSALS_MAX);

    private final Databases databases;
    private final Clock clock;

    private final EventPublisher eventPublisher;
    private final SecurityEventRepository securityEventRepository;

    @Inject
    SecurityLog(
            Databases databases,
            Clock clock,
            EventPublisher eventPublisher,
            SecurityEventRepository securityEventRepository) {
        this.databases = databases;
        this.clock = clock;

        this.eventPublisher = eventPublisher;
        this.securityEventRepository = securityEventRepository;
    }

    /** Records what a user did, in a transaction of its own on the database of the user's organisation. */
    public void record(SignedInUser who, SecurityEvent.Kind kind, String subject) {
        record(who.organisation(), who, kind, subject);
    }

    /** The same in the log of another organisation that is concerned. */
    void record(OrganisationId concerned, SignedInUser who, SecurityEvent.Kind kind, String subject) {
        write(concerned, entry(kind, who.accountId(), who.displayName(), subject));
    }

    /** The same in the caller's transaction on the organisation's database. */
    public void recordInTransaction(SignedInUser who, SecurityEvent.Kind kind, String subject) {
        append(entry(kind, who.accountId(), who.displayName(), subject));
    }

    /** The same for requests that were made in the installation's data folder. */
    void recordOfInstallation(OrganisationId concerned, SecurityEvent.Kind kind, String subject) {
        write(concerned, entry(kind, INSTALLATION, "JiTrace", subject));
    }

    /** The same in the caller's transaction on the organisation's database. */
    public void recordOfInstallation(SecurityEvent.Kind kind, String subject) {
        append(entry(kind, INSTALLATION, "JiTrace", subject));
    }

    /** The same for what a partner did with the organisation's data; its people are not named. */
    public void recordOfPartner(String partner, SecurityEvent.Kind kind, String subject) {
        append(new SecurityEvent(kind, INSTALLATION, partner, subject, ""));
    }

    /** The same for what was done with an API key, also without a request. */
    public void recordOfKey(String accountId, String keyName, SecurityEvent.Kind kind, String subject) {
        append(entry(kind, accountId, keyName, subject));
    }

    /** The same for what a user of the brand, or of one of its partners, did in the brand's database. */
    public void recordAtBrand(OrganisationId brand, SignedInUser who, SecurityEvent.Kind kind, String subject) {
        if (who.organisation().equals(brand)) {
            recordInTransaction(who, kind, subject);
        } else {
            recordOfPartner(who.organisationName(), kind, subject);
        }
    }

    /** Erases the names, subjects and addresses of all entries, and records that the organisation has ended. */
    void close(OrganisationId organisation) {
        databases.inTransaction(organisation, () -> {
            securityEventRepository.erasePersonalData();
            recordOfInstallation(SecurityEvent.Kind.ENDED, "");
            return true;
        });
    }

    /** Only notes it: even work on another thread slows the answer enough to tell that the name exists. */
    void recordRefusalLater(Account account) {
        SecurityEvent entry = entry(SecurityEvent.Kind.SIGN_IN_REFUSED, account.id(), account.displayName(), "");
        Runnable writing = () -> write(new OrganisationId(account.organisationId()), entry);
        if (!refusals.offer(writing)) {
            writing.run();
        }
    }

    /** Writes the refused sign-ins that were noted; called every few seconds, and before the log is searched. */
    public synchronized void writeRefusals() {
        List<Runnable> noted = new ArrayList<>();
        refusals.drainTo(noted);
        for (Runnable writing : noted) {
            try {
                writing.run();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "a refused sign-in could not be written into its security log", e);
            }
        }
    }

    private static SecurityEvent entry(SecurityEvent.Kind kind, String accountId, String who, String subject) {
        return new SecurityEvent(
                kind, accountId, who, subject, RequestOrigin.current().address());
    }

    private void write(OrganisationId organisation, SecurityEvent entry) {
        databases.inTransaction(organisation, () -> {
            append(entry);
            return true;
        });
    }

    private void append(SecurityEvent entry) {
        String previous = securityEventRepository.lockHead();
        SecurityEvent row = entry.after(previous, clock.millis());
        securityEventRepository.insert(row);
        securityEventRepository.setHead(row.hash());
        eventPublisher.publish(new EntryWritten(row.id(), row.hash()));
    }

    /** Whether the term has erased the entry's names and address, so that its hash cannot be computed again. */
    boolean isErased(SecurityEvent entry) {
        return (entry.who() + entry.subject() + entry.address()).isEmpty()
                && entry.at() < clock.millis() - PERSONAL_DATA_KEPT.toMillis();
    }
}
