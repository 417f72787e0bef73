package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code job} in the open database. */
@Dependent
public class JobRepository {

    private final Session session;

    @Inject
    JobRepository(Session session) {
        this.session = session;
    }

    List<String> inState(Job.State state) {
        return session.createQuery(
                        "select j.id from Job j where j.state = :state order by j.createdAt, j.id", String.class)
                .setParameter("state", state)
                .list();
    }

    /** The locked row, if it is still at this start of the job. */
    Optional<Job> lockOfRun(Job run) {
        return lock(run.id()).filter(stored -> stored.isStartOf(run));
    }

    public Optional<Job> lock(String id) {
        return RowLocks.lock(session, Job.class, id);
    }

    public Optional<Job> find(String id) {
        return Optional.ofNullable(session.find(Job.class, id));
    }

    List<Job> after(long createdAt, String jobId) {
        return session.createQuery(
                        "from Job j where j.createdAt < :at or (j.createdAt = :at and j.id > :id) order by j.createdAt desc, j.id",
                        Job.class)
                .setParameter("at", createdAt)
                .setParameter("id", jobId)
                .setMaxResults(JobService.ROWS_MAX)
                .list();
    }

    void flush() {
        session.flush();
    }

    List<String> waitingIds(boolean onlySmall) {
        return session.createQuery(
                        "select j.id from Job j where j.state = :waiting and j.small in (true, :onlySmall) order by j.createdAt, j.id",
                        String.class)
                .setParameter("waiting", Job.State.WAITING)
                .setParameter("onlySmall", onlySmall)
                .setMaxResults(1)
                .list();
    }

    List<Job> withExpiredResult(long now) {
        return session.createQuery(
                        "from Job j where j.resultUntil > 0 and j.resultUntil < :now and j.resultFile is not null",
                        Job.class)
                .setParameter("now", now)
                .list();
    }

    long nextDueAt() {
        return Sql.of(
                        "SELECT IF(EXISTS (SELECT 1 FROM job WHERE state IN ('WAITING', 'RUNNING')), 0,"
                                + " (SELECT COALESCE(MIN(result_until), ?) FROM job WHERE result_until > 0 AND result_file IS NOT NULL))",
                        ScheduledTask.NEVER)
                .number(session);
    }

    void insert(Job job) {
        session.persist(job);
    }

    List<Job> newestOfKind(String kind, int offset, int rowsMax) {
        return session.createQuery("from Job j where j.kind = :kind order by j.createdAt desc, j.id", Job.class)
                .setParameter("kind", kind)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    List<Job> newest(int rowsMax) {
        return session.createQuery("from Job j order by j.createdAt desc, j.id", Job.class)
                .setMaxResults(rowsMax)
                .list();
    }
}
