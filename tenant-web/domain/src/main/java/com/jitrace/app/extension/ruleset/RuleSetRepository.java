package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.PackFileWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The draft and the versions of the pack file in the open database. */
@ApplicationScoped
public class RuleSetRepository {
    public static final String TABLE = "rule_set";

    private static final String VERSION =
            "SELECT number, state, commitment, outbox_id, leaf_index, author, changed_at FROM rule_set";

    public record StoredFile(int number, long leafIndex, String content) {
        public PackFile file() {
            return PackFileReader.readTrusted(content);
        }
    }

    /** Each text is "" while there is none. */
    public record StoredDraft(String content, String dryRun) {
        public Optional<PackFile> file() {
            return content.isEmpty() ? Optional.empty() : Optional.of(PackFileReader.readTrusted(content));
        }
    }

    private final Session session;

    @Inject
    RuleSetRepository(Session session) {
        this.session = session;
    }

    public Optional<StoredFile> inForce() {
        return inForceAt(Long.MAX_VALUE);
    }

    /** The version that judges the entry at this place in the log. */
    public Optional<StoredFile> inForceAt(long leafIndex) {
        return file(Sql.of("state = 'APPLIED' AND leaf_index < ?", leafIndex));
    }

    /** The one in force, or one that waits for the chain. */
    public Optional<StoredFile> newest() {
        return file(Sql.of("state IN ('APPLIED', 'PENDING')"));
    }

    public Optional<StoredFile> file(int number) {
        return file(Sql.of("number = ? AND number > 0", number));
    }

    private Optional<StoredFile> file(Sql condition) {
        return Sql.of(
                        "SELECT number, leaf_index, content FROM rule_set WHERE ? ORDER BY number DESC LIMIT 1",
                        condition)
                .first(session, StoredFile.class);
    }

    /** Newest first. */
    public List<RuleSetVersion> versions(int rowsMax) {
        return Sql.of(VERSION + " WHERE number > 0 ORDER BY number DESC LIMIT ?", rowsMax)
                .list(session, RuleSetVersion.class);
    }

    public Optional<RuleSetVersion> pending() {
        return Sql.of(VERSION + " WHERE state = 'PENDING'").first(session, RuleSetVersion.class);
    }

    public StoredDraft draft() {
        return Sql.of("SELECT content, dry_run FROM rule_set WHERE number = 0")
                .list(session, StoredDraft.class)
                .getFirst();
    }

    /** Call it first in each transaction that changes a row, so that its later queries see the changes before it. */
    public StoredDraft lockDraft() {
        return Sql.of("SELECT content, dry_run FROM rule_set WHERE number = 0 FOR UPDATE")
                .list(session, StoredDraft.class)
                .getFirst();
    }

    /** Also drops the result of its dry run. */
    public void storeDraft(Optional<PackFile> file) {
        Sql.of(
                        "UPDATE rule_set SET content = ?, dry_run = '' WHERE number = 0",
                        file.map(PackFileWriter::write).orElse(""))
                .execute(session);
    }

    public void storeDryRun(RuleDryRunResult result) {
        Sql.of("UPDATE rule_set SET dry_run = ? WHERE number = 0", result.json())
                .execute(session);
    }

    public int nextNumber() {
        return (int) Sql.of("SELECT MAX(number) + 1 FROM rule_set").number(session);
    }

    public void add(RuleSetVersion version, String content) {
        Sql.of(
                        "INSERT INTO rule_set (number, state, content, dry_run, commitment, outbox_id, leaf_index, author, changed_at) VALUES (?)",
                        List.of(
                                version.number(),
                                version.state().name(),
                                content,
                                "",
                                version.commitment(),
                                version.outboxId(),
                                version.leafIndex(),
                                version.author(),
                                version.changedAt()))
                .execute(session);
    }

    /** For a version with the rules of the one in force. */
    public void addWithoutNote(PackFile file, String author, long now) {
        long leafIndex = inForce().map(StoredFile::leafIndex).orElse(0L);
        add(
                new RuleSetVersion(nextNumber(), RuleSetVersion.VersionState.APPLIED, "", 0, leafIndex, author, now),
                PackFileWriter.write(file));
    }

    public void settle(int number, RuleSetVersion.VersionState state, long leafIndex) {
        Sql.of("UPDATE rule_set SET state = ?, leaf_index = ? WHERE number = ?", state.name(), leafIndex, number)
                .execute(session);
    }

    @Produces
    static FeatureUse useOfRuleSet() {
        return new FeatureUse(Feature.PACKS, "SELECT 1 FROM rule_set WHERE content <> ''");
    }
}
