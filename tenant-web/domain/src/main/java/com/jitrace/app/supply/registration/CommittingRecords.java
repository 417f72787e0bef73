package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.recording.Commissioning;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.part.PartRecord;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/**
 * The job of a committed file: writes its records, some hundred in each transaction. Parts that have a record are skipped, so a restarted job
 * continues where it stopped. Records written before a cancellation stay.
 */
@ApplicationScoped
public class CommittingRecords implements JobHandler {
    public static final String KIND = "part.records";

    private final Databases databases;
    private final ImportingRecords importing;
    private final WritingRecords writing;

    @Inject
    CommittingRecords(Databases databases, ImportingRecords importing, WritingRecords writing) {
        this.databases = databases;
        this.importing = importing;
        this.writing = writing;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) {
        String id = run.parameters().text("import");
        ImportingRecords.Wish wish = ImportingRecords.Wish.parse(run.parameters());
        PartImport file = databases.of(run.organisation(), session -> session.find(PartImport.class, id));
        Optional<Assignment> assignment = importing.assignment(run.organisation(), file);
        if (assignment.isEmpty()) {
            return new JobResult.NotDone("part.not-authorised-now", "");
        }
        List<PartRecord> records = importing.check(run.organisation(), file, assignment).good().stream()
                .filter(wish::takes)
                .map(CheckingFile.Good::record)
                .toList();
        for (int from = 0; from < records.size(); from += Commissioning.ENTRIES_MAX) {
            List<PartRecord> some = records.subList(from, Math.min(records.size(), from + Commissioning.ENTRIES_MAX));
            databases.of(run.organisation(), session -> write(session, run, assignment.get(), some, wish));
            run.progress(from + some.size(), records.size());
        }
        return new JobResult.Finished(Optional.empty(), id);
    }

    private boolean write(
            Session session, JobRun run, Assignment assignment, List<PartRecord> some, ImportingRecords.Wish wish) {
        writing.alone(session);
        run.passPointOfNoReturn(session);
        Set<WritingRecords.Span> known = Set.copyOf(writing.registered(session, some));
        List<PartRecord> left =
                some.stream().filter(one -> !ImportingRecords.meets(known, one)).toList();
        if (!left.isEmpty()) {
            writing.write(session, run.who(), assignment, left, wish.where())
                    .ifPresent(written -> session.find(
                                    PartImport.class, run.parameters().text("import"), LockModeType.PESSIMISTIC_WRITE)
                            .wrote(left.size(), written.row()));
        }
        return true;
    }

    /** Allows the file to be committed again, for the parts that are not registered yet. */
    @Override
    public void givenUp(Session session, CanonicalJson parameters) {
        PartImport row = session.find(PartImport.class, parameters.text("import"));
        if (row != null) {
            row.givenUp();
        }
    }
}
