package com.jitrace.app.extension.ruleset;

import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.spi.packfile.PackFile;
import com.jitrace.spi.packfile.PackFileReader;
import com.jitrace.spi.packfile.PackFileWriter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** The brand's draft of its pack file. Its row always exists, beside those of the {@linkplain PublishedRuleSet versions}. */
@Entity
@Table(name = "rule_set")
@DynamicUpdate
public class RuleSetDraft {
    static final int NUMBER = 0;

    @Id
    private int number;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String content;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String dryRun;

    protected RuleSetDraft() {}

    /** Also drops the result of the dry run. */
    public void replace(PackFile file) {
        content = PackFileWriter.write(file);
        dryRun = null;
    }

    public void discard() {
        content = null;
        dryRun = null;
    }

    public void noteDryRun(RuleDryRunResult result) {
        dryRun = result.json();
    }

    public boolean isEmpty() {
        return content == null;
    }

    /** The JSON to which a note would commit. */
    public Optional<String> getContent() {
        return Optional.ofNullable(content);
    }

    public Optional<PackFile> getFile() {
        return getContent().map(PackFileReader::readTrusted);
    }

    public Optional<RuleDryRunResult> getDryRun() {
        return Optional.ofNullable(dryRun).map(RuleDryRunResult::parse);
    }
}
