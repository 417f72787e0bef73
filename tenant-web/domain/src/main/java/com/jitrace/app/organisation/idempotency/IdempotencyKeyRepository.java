package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.hibernate.Session;

/** The table of idempotency keys, in the caller's transaction. A row without an answer has the status 0. */
@Dependent
class IdempotencyKeyRepository {

    record Row(String hash, Optional<StoredIdempotentAnswer> answer, long createdAt) {}

    private final Session session;

    @Inject
    IdempotencyKeyRepository(Session session) {
        this.session = session;
    }

    Optional<Row> find(IdempotentRequest request) {
        return Sql.of("SELECT * FROM idempotency WHERE ?", is(request))
                .list(
                        session,
                        row -> new Row(
                                row.getString("request_hash"),
                                row.getInt("status") == 0 ? Optional.empty() : Optional.of(answer(row)),
                                row.getLong("created_at")))
                .stream()
                .findFirst();
    }

    private static StoredIdempotentAnswer answer(ResultSet row) throws SQLException {
        return new StoredIdempotentAnswer(
                row.getInt("status"),
                Optional.ofNullable(row.getString("location")).filter(text -> !text.isEmpty()),
                Optional.ofNullable(row.getString("content_type")).filter(text -> !text.isEmpty()),
                Objects.requireNonNullElse(row.getBytes("body"), new byte[0]));
    }

    /** Throws {@link ConstraintViolationException} when the key is there. */
    void insert(IdempotentRequest request, long now, Optional<StoredIdempotentAnswer> answer) {
        Sql.of(
                        "INSERT INTO idempotency SET account_id = ?, idem_key = ?, request_hash = ?, created_at = ?, ?",
                        request.accountId(),
                        request.key(),
                        request.hash(),
                        now,
                        answer.map(IdempotencyKeyRepository::columns).orElse(Sql.of("status = 0")))
                .execute(session);
    }

    void update(IdempotentRequest request, StoredIdempotentAnswer answer) {
        Sql.of("UPDATE idempotency SET ? WHERE ?", columns(answer), is(request)).execute(session);
    }

    void deleteUnanswered(IdempotentRequest request) {
        Sql.of("DELETE FROM idempotency WHERE ? AND status = 0", is(request)).execute(session);
    }

    private static Sql is(IdempotentRequest request) {
        return Sql.of("account_id = ? AND idem_key = ?", request.accountId(), request.key());
    }

    private static Sql columns(StoredIdempotentAnswer answer) {
        return Sql.of(
                "status = ?, location = ?, content_type = ?, body = ?",
                answer.status(),
                answer.location().orElse(""),
                answer.contentType().orElse(""),
                answer.body());
    }
}
