package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.persistence.RowLocks;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The grants in the open database. Each query finds only those that are in force at a time. */
interface PassportAccessKeyRepository {
    Session session();

    default void add(PassportAccessKey grant) {
        session().persist(grant);
    }

    /** Those whose holder has this text, newest first. */
    default List<PassportAccessKey> list(String text, Instant now, int skipped, int rowsMax) {
        return withHolderLike("%" + text.replaceAll("[!%_]", "!$0") + "%", now, skipped, rowsMax);
    }

    @HQL("from PassportAccessKey where not revoked and endsAt > :now and holder like :pattern escape '!'"
            + " order by createdAt desc, id limit :rowsMax offset :skipped")
    List<PassportAccessKey> withHolderLike(String pattern, Instant now, int skipped, int rowsMax);

    @HQL("from PassportAccessKey where not revoked and endsAt > :now and id = :id")
    SelectionQuery<PassportAccessKey> withId(String id, Instant now);

    default Optional<PassportAccessKey> lock(String id, Instant now) {
        return RowLocks.lockAll(session(), PassportAccessKey.class, withId(id, now)).stream()
                .findFirst();
    }

    /** This grant, if it is for all passports or one of these subjects. */
    @HQL(
            "from PassportAccessKey where not revoked and endsAt > :now and id = :id and (subject = '' or subject in :subjects)")
    Optional<PassportAccessKey> findCovering(String id, List<String> subjects, Instant now);

    @HQL("select id from PassportAccessKey where not revoked and endsAt > :now")
    List<String> ids(Instant now);
}
