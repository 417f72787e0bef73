package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Moves the organisations' databases to this version, while web nodes of the previous one may still use them. */
@ApplicationScoped
public class DatabaseUpgrader {
    private static final Logger LOG = Logger.getLogger(DatabaseUpgrader.class.getName());
    private static final Duration ANNOUNCED_EACH = Duration.ofMinutes(1);
    private static final Duration GONE_AFTER = Duration.ofMinutes(3);

    private volatile long announcedAt;

    private final Databases databases;
    private final DatabaseProvisioner databaseProvisioner;
    private final OrganisationDirectory organisationDirectory;
    private final Clock clock;

    @Inject
    DatabaseUpgrader(
            Databases databases,
            DatabaseProvisioner databaseProvisioner,
            OrganisationDirectory organisationDirectory,
            Clock clock) {
        this.databases = databases;
        this.databaseProvisioner = databaseProvisioner;
        this.organisationDirectory = organisationDirectory;
        this.clock = clock;
    }

    /** Has each database migrated in the background, or when it is needed earlier. False if a node of this or a newer version has begun that. */
    public boolean begin() {
        SchemaVersions newest = databaseProvisioner.newest();
        return databases.control(session -> {
            SchemaVersions stored = Sql.of(
                            "SELECT organisation_version, read_model_version FROM organisation_schema FOR UPDATE")
                    .list(session, SchemaVersions::read)
                    .getFirst();
            if (!newest.isNewerThan(stored)) {
                return false;
            }
            Sql.of(
                            "UPDATE organisation_schema SET organisation_version = ?, read_model_version = ?, empty_database = '', older_node_at = ?",
                            newest.organisation(),
                            newest.readModel(),
                            clock.millis())
                    .execute(session);
            UnfinishedWorkTracker.markAll(session);
            return true;
        });
    }

    /** Migrates the databases that scans need, so that no scan waits for that. The launcher waits while the logged number changes. */
    public void migrateBrands() {
        List<Organisation> brands = organisationDirectory.all().stream()
                .filter(one -> one.kind() == Organisation.Kind.BRAND)
                .toList();
        for (int i = 0; i < brands.size(); i++) {
            LOG.info("migrating: organisation " + (i + 1) + " of " + brands.size());
            try {
                databases.read(brands.get(i).id(), session -> true);
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the database of " + brands.get(i).id() + " is migrated later", e);
            }
        }
    }

    /** Tells newer web nodes that this one still writes read models in the older way. Call it every few seconds. */
    public void announceIfOlder() {
        long now = clock.millis();
        if (Math.abs(now - announcedAt) >= ANNOUNCED_EACH.toMillis()) {
            int own = databaseProvisioner.newest().readModel();
            databases.control(session -> {
                Sql.of("UPDATE organisation_schema SET older_node_at = ? WHERE read_model_version > ?", now, own)
                        .execute(session);
                return true;
            });
            announcedAt = now;
        }
    }

    /** Whether a web node, perhaps this one, does not fill the newest tables and columns of the read model. */
    public boolean isOlderNodeRunning() {
        return databases.readControl(Sql.of("SELECT older_node_at FROM organisation_schema")::number)
                > clock.millis() - GONE_AFTER.toMillis();
    }
}
