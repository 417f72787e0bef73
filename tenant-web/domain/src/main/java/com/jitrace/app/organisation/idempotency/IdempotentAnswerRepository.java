package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Adds the keys and answers of several requests to the transaction of their work. */
@Dependent
public class IdempotentAnswerRepository {

    private final Session session;

    @Inject
    IdempotentAnswerRepository(Session session) {
        this.session = session;
    }

    /** Throws if one of the keys is there already. After the commit, each request's own thread calls {@link IdempotentAttempt#finishedByOther}. */
    public <T> void insertAll(List<Map.Entry<IdempotentAnswer<T>, T>> results) {
        Sql.insert(
                session,
                "INSERT INTO idempotency (account_id, idem_key, request_hash, created_at, status, location, content_type, body)",
                results.stream()
                        .map(one -> row(
                                one.getKey().attempt(), one.getKey().forResult().apply(one.getValue())))
                        .toList(),
                "");
    }

    private static List<Object> row(IdempotentAttempt attempt, StoredIdempotentAnswer answer) {
        IdempotentRequest request = attempt.request();
        return List.of(
                request.accountId(),
                request.key(),
                request.hash(),
                attempt.now(),
                answer.status(),
                answer.location().orElse(""),
                answer.contentType().orElse(""),
                answer.body());
    }
}
