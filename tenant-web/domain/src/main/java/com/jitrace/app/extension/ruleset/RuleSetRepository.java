package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.PackFileWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;

/** The draft and the versions of the pack file in the open database. */
public interface RuleSetRepository {
    String TABLE = "rule_set";

    record StoredFile(int number, long leafIndex, String content) {
        public PackFile file() {
            return PackFileReader.readTrusted(content);
        }
    }

    Session session();

    default Optional<StoredFile> inForce() {
        return inForceAt(Long.MAX_VALUE);
    }

    /** The version that judges the entry at this place in the log. */
    default Optional<StoredFile> inForceAt(long leafIndex) {
        return Sql.of(
                        "SELECT number, leaf_index, content FROM rule_set WHERE state = 'APPLIED' AND leaf_index < ? ORDER BY number DESC LIMIT 1",
                        leafIndex)
                .first(session(), StoredFile.class);
    }

    /** The one in force, or one that waits for the chain. */
    @HQL("from PublishedRuleSet v where v.state in ('APPLIED', 'PENDING') order by v.number desc limit 1")
    Optional<PublishedRuleSet> newest();

    @HQL("select v.content from PublishedRuleSet v where v.number = :number and v.number > 0")
    Optional<String> contentOf(int number);

    /** Newest first. */
    default List<RuleSetVersion> versions(int rowsMax) {
        return Sql.of(
                        "SELECT number, state, commitment, changed_at FROM rule_set WHERE number > 0 ORDER BY number DESC LIMIT ?",
                        rowsMax)
                .list(session(), RuleSetVersion.class);
    }

    @HQL("from PublishedRuleSet where state = 'PENDING'")
    Optional<PublishedRuleSet> pending();

    @HQL("select count(*) > 0 from PublishedRuleSet where state = 'PENDING'")
    boolean hasPending();

    default RuleSetDraft draft() {
        return session().find(RuleSetDraft.class, RuleSetDraft.NUMBER);
    }

    /** Call it first in each transaction that changes a row, so that its later queries see the changes before it. */
    default RuleSetDraft lockDraft() {
        return RowLocks.lock(session(), RuleSetDraft.class, RuleSetDraft.NUMBER).orElseThrow();
    }

    @HQL("select max(v.number) + 1 from PublishedRuleSet v")
    int nextNumber();

    default void add(PublishedRuleSet version) {
        session().persist(version);
    }

    /** For a version with the rules of the one in force; returns its number. */
    default int addWithoutNote(PackFile file, String author, Instant now) {
        int number = nextNumber();
        PublishedRuleSet version = new PublishedRuleSet(number, PackFileWriter.write(file), author, now);
        version.applyAfter(inForce().map(StoredFile::leafIndex).orElse(0L));
        add(version);
        return number;
    }
}
