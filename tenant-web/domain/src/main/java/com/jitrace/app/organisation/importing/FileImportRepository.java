package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** The table of uploaded files, in the caller's transaction. */
@Dependent
class FileImportRepository {
    /** Below the 16 MiB that the database takes in one statement. */
    private static final int CONTENT_BYTES_MAX = 15 << 20;

    /** Bytes are sent in hex, which doubles them. */
    private static final int SEALED_BYTES_PER_STATEMENT_MAX = 4 << 20;

    /** The parts of a file that are stored encrypted, because they can have hidden codes. */
    enum Sealed {
        TABLE("sealed_content", "uploaded file"),
        /** The bytes as they were uploaded, while a job has to read them or a person can choose their encoding. */
        UPLOAD("sealed_upload", "bytes of an uploaded file"),
        /** The result of a large file's last check. */
        PREVIEW("sealed_preview", "preview of an uploaded file");

        private final String column;
        private final String secretKind;

        Sealed(String column, String secretKind) {
            this.column = column;
            this.secretKind = secretKind;
        }
    }

    /** A table as it is stored. */
    record Content(String text, boolean isSecret) {
        static final Content NONE = new Content("", false);
    }

    private final Session session;
    private final Databases databases;
    private final Keyring keyring;

    @Inject
    FileImportRepository(Session session, Databases databases, Keyring keyring) {
        this.databases = databases;
        this.keyring = keyring;
        this.session = session;
    }

    /** Any column can have hidden codes, so a file is encrypted. Only a list of events that names none is not, because it belongs in the export. */
    static Content content(ImportTable table, Importer importer, ImportOptions options)
            throws UnreadableTableException {
        String text = table.text();
        if (text.chars().mapToLong(FileImportRepository::bytesInStatement).sum() > CONTENT_BYTES_MAX) {
            throw new UnreadableTableException("table.too-much-text", CONTENT_BYTES_MAX >> 20);
        }
        return new Content(
                text,
                importer.recordedOnceAs(options).isEmpty()
                        || table.header().stream().anyMatch(ColumnHeaderDictionary.HIDDEN_CODE));
    }

    /** In UTF-8, with its escape. */
    private static int bytesInStatement(int c) {
        if (c < 0x80) {
            return c < ' ' || c == '"' || c == '\'' || c == '\\' ? 2 : 1;
        }
        return c < 0x800 || Character.isSurrogate((char) c) ? 2 : 3;
    }

    StagedFile add(
            String id, String kind, ImportOptions options, String fileHash, Content content, String account, long now) {
        Sql.of(
                        "INSERT INTO file_import (id, kind, options, file_hash, content, created_by, created_at, columns_chosen, submissions) VALUES (?, '', '')",
                        List.of(id, kind, options.json().toString(), fileHash, "", account, now))
                .execute(session);
        store(id, content);
        return lock(id);
    }

    Optional<StagedFile> find(String id) {
        return first(Sql.of("id = ?", Sql.ascii(id)));
    }

    StagedFile lock(String id) {
        return first(Sql.of("id = ? FOR UPDATE", id)).orElseThrow();
    }

    /** The upload of the same file that is recorded, or whose job is running. */
    Optional<StagedFile> committed(StagedFile file, Importer importer) {
        return file.stage() == StagedFile.Stage.OPEN
                ? file.commitKey(importer).flatMap(key -> first(Sql.of("commit_key = ?", key)))
                : Optional.of(file);
    }

    /** The account's newest file of each kind. */
    List<StagedFile> newest(String account, long since) {
        Sql own = Sql.of("created_by = ? AND created_at > ?", account, since);
        return Sql.of("SELECT DISTINCT kind FROM file_import WHERE ? ORDER BY kind", own).texts(session).stream()
                .flatMap(kind -> first(Sql.of("? AND kind = ? ORDER BY created_at DESC LIMIT 1", own, kind)).stream())
                .toList();
    }

    long storedBytes(String id) {
        return Sql.of("SELECT LENGTH(content) + COALESCE(LENGTH(sealed_content), 0) FROM file_import WHERE id = ?", id)
                .number(session);
    }

    ImportTable table(String id) {
        String text = unseal(id, Sealed.TABLE)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseGet(() -> Sql.of("SELECT content FROM file_import WHERE id = ?", id)
                        .texts(session)
                        .getFirst());
        return text.isEmpty() ? MappedTable.EMPTY.table() : ImportTable.parse(text);
    }

    void choose(String id, ColumnChoices choices) {
        update(id, Sql.of("columns_chosen = ?", choices.text()));
    }

    void replace(String id, Content content, String fileHash) {
        update(id, Sql.of("file_hash = ?", fileHash));
        setCheckJob(id, "");
        store(id, content);
    }

    void store(String id, Content content) {
        if (!content.isSecret()) {
            update(id, Sql.of("content = ?, sealed_content = NULL", content.text()));
            return;
        }
        update(id, Sql.of("content = ''"));
        seal(id, Sealed.TABLE, content.text().getBytes(StandardCharsets.UTF_8));
    }

    void seal(String id, Sealed part, byte[] plain) {
        byte[] sealed = keyring.wrapSecret(databases.workingFor(), part.secretKind, id, plain);
        update(id, Sql.of(part.column + " = ''"));
        for (int from = 0; from < sealed.length; from += SEALED_BYTES_PER_STATEMENT_MAX) {
            byte[] some =
                    Arrays.copyOfRange(sealed, from, Math.min(sealed.length, from + SEALED_BYTES_PER_STATEMENT_MAX));
            update(id, Sql.of(part.column + " = CONCAT(" + part.column + ", ?)", some));
        }
    }

    Optional<byte[]> unseal(String id, Sealed part) {
        return Sql.of(
                        "SELECT " + part.column + " FROM file_import WHERE id = ? AND " + part.column + " IS NOT NULL",
                        id)
                .first(session, row -> row.getBytes(part.column))
                .map(stored -> keyring.unwrapSecret(databases.workingFor(), part.secretKind, id, stored));
    }

    void drop(String id, Sealed part) {
        update(id, Sql.of(part.column + " = NULL"));
    }

    void setStage(String id, StagedFile.Stage stage) {
        update(id, Sql.of("stage = ?", stage.name()));
    }

    /** The job that checks a large file or has checked it, or "". */
    String checkJob(String id) {
        return Sql.of("SELECT check_job_id FROM file_import WHERE id = ?", id)
                .texts(session)
                .getFirst();
    }

    /** Forgets the result of the last check. */
    void setCheckJob(String id, String job) {
        update(id, Sql.of("check_job_id = ?, sealed_preview = NULL", job));
    }

    /** The key is unique, so that of two uploads of one file only one gets past this. */
    void start(StagedFile file, Importer importer, String job, List<Integer> leftOut) {
        update(
                file.id(),
                Sql.of(
                        "stage = 'RUNNING', job_id = NULLIF(?, ''), commit_key = NULLIF(?, ''), left_out = ?",
                        job,
                        file.commitKey(importer).orElse(""),
                        joined(leftOut)));
    }

    void wrote(String id, SaveResult.Stored stored) {
        update(
                id,
                Sql.of(
                        "items = items + ?, submissions = TRIM(CONCAT(submissions, ' ', ?))",
                        stored.added() + stored.changed(),
                        joined(stored.submissions())));
    }

    /** Only lists of events keep their rows. */
    void finish(String id, long now) {
        update(
                id,
                Sql.of(
                        "stage = 'RECORDED', committed_at = ?, sealed_upload = NULL, sealed_preview = NULL, content = IF(commit_key IS NULL, '', content), sealed_content = IF(commit_key IS NULL, NULL, sealed_content)",
                        now));
    }

    void reopen(String id) {
        Sql.of(
                        "UPDATE file_import SET stage = 'OPEN', commit_key = NULL, check_job_id = '' WHERE id = ? AND stage = 'RUNNING'",
                        id)
                .execute(session);
    }

    private void update(String id, Sql assignments) {
        Sql.of("UPDATE file_import SET ? WHERE id = ?", assignments, id).execute(session);
    }

    private Optional<StagedFile> first(Sql condition) {
        return Sql.of(
                        "SELECT id, kind, options, file_hash, columns_chosen, created_by, stage, job_id, items, submissions, left_out FROM file_import WHERE ?",
                        condition)
                .list(session, FileImportRepository::read)
                .stream()
                .findFirst();
    }

    private static StagedFile read(ResultSet row) throws SQLException {
        return new StagedFile(
                row.getString("id"),
                row.getString("kind"),
                new ImportOptions(CanonicalJson.parse(row.getString("options").getBytes(StandardCharsets.UTF_8))),
                row.getString("file_hash"),
                ColumnChoices.parse(row.getString("columns_chosen")),
                row.getString("created_by"),
                StagedFile.Stage.valueOf(row.getString("stage")),
                Objects.requireNonNullElse(row.getString("job_id"), ""),
                row.getInt("items"),
                split(row.getString("submissions")).map(Long::valueOf).toList(),
                split(row.getString("left_out")).map(Integer::valueOf).toList());
    }

    private static String joined(List<? extends Number> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static Stream<String> split(@Nullable String numbers) {
        return numbers == null || numbers.isEmpty() ? Stream.empty() : Stream.of(numbers.split(" ", -1));
    }
}
