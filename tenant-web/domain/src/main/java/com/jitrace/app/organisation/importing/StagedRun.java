package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ListOutcome;
import java.util.Optional;
import java.util.function.Supplier;
import org.hibernate.Session;

/** Records a staged file. */
final class StagedRun implements ImportRun {
    private final UnitOfWork unitOfWork;
    private final Importer importer;
    private final CheckedFile checked;
    private final Optional<JobRun> job;
    private final String id;
    private boolean inPortions;
    private Optional<ImportOutcome> receipt = Optional.empty();

    StagedRun(UnitOfWork unitOfWork, Importer importer, String id, CheckedFile checked, Optional<JobRun> job) {
        this.unitOfWork = unitOfWork;
        this.importer = importer;
        this.id = id;
        this.checked = checked;
        this.job = job;
    }

    ImportOutcome record() {
        ListOutcome outcome = checked.writer().write(this);
        if (outcome instanceof ListOutcome.NotStored not) {
            return new ImportOutcome.Refused(not.faults().getFirst());
        }
        if (receipt.isEmpty()) {
            unitOfWork.inOwnDatabase(
                    session -> whole(session, () -> inPortions ? ListOutcome.Stored.NOTHING : outcome));
        }
        return receipt.orElseThrow();
    }

    @Override
    public ListOutcome whole(Session session, Supplier<ListOutcome> write) {
        job.ifPresent(run -> run.passPointOfNoReturn(session));
        FileImportRepository files = new FileImportRepository(session);
        StagedFile file = files.lock(id);
        String jobId = job.map(JobRun::id).orElse("");
        receipt = files.committed(file, importer)
                .filter(other -> other.stage() == StagedFile.Stage.RECORDED
                        || !other.job().equals(jobId))
                .map(other -> ImportOutcome.Receipt.repeated(other, files));
        if (receipt.isPresent()) {
            return ListOutcome.Stored.NOTHING;
        }
        ListOutcome outcome = write.get();
        if (outcome instanceof ListOutcome.Stored stored) {
            // a job that writes portions cannot tell its own rows from those that were left out as repeated
            files.start(
                    file,
                    importer,
                    jobId,
                    inPortions ? file.leftOut() : checked.check().faultyRows());
            files.wrote(id, stored);
            files.finish(id, unitOfWork.now());
            receipt = Optional.of(ImportOutcome.Receipt.of(files.lock(id), checked.check()));
        }
        return outcome;
    }

    @Override
    public ListOutcome portion(Session session, Supplier<ListOutcome> write) {
        job.ifPresent(run -> run.passPointOfNoReturn(session));
        ListOutcome outcome = write.get();
        if (outcome instanceof ListOutcome.Stored stored) {
            inPortions = true;
            new FileImportRepository(session).wrote(id, stored);
        }
        return outcome;
    }

    @Override
    public void progress(int rowsWritten) {
        int rows = checked.check().rowCount();
        job.ifPresent(run -> run.progress((rows + rowsWritten) / 2, rows));
    }
}
