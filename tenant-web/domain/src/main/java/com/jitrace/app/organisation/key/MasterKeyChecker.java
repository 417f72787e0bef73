package com.jitrace.app.organisation.key;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.exception.JDBCConnectionException;

/** Opens one organisation's key, to find out whether the key-encryption key is the one that the installation began with. */
@ApplicationScoped
public class MasterKeyChecker {
    private static final Logger LOG = Logger.getLogger(MasterKeyChecker.class.getName());

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Keyring keyring;

    /** An organisation that has a key, so that the next call asks one database. */
    private volatile Optional<OrganisationId> example = Optional.empty();

    @Inject
    MasterKeyChecker(Databases databases, OrganisationDirectory organisationDirectory, Keyring keyring) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.keyring = keyring;
    }

    /** Returns when a key opened, or if no reachable organisation has one; otherwise throws an IllegalStateException that says which file to look at. */
    public void check() {
        List<OrganisationId> asked = example.map(List::of)
                .orElseGet(() -> organisationDirectory.all().stream()
                        .map(Organisation::id)
                        .toList());
        for (OrganisationId organisation : asked) {
            if (opens(organisation)) {
                example = Optional.of(organisation);
                return;
            }
        }
    }

    /** One organisation that is being moved, or whose server is down, must not take the web node out of service. */
    private boolean opens(OrganisationId organisation) {
        try {
            return databases.inTransaction(organisation, () -> keyring.opens(organisation));
        } catch (JDBCConnectionException e) {
            LOG.log(Level.FINE, "could not test the key-encryption key on one organisation; trying the next", e);
            example = Optional.empty();
            return false;
        }
    }
}
