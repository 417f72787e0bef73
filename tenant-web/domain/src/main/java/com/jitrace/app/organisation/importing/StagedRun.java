package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ListOutcome;
import java.util.Optional;
import java.util.function.Supplier;

/** Records a staged file. */
final class StagedRun implements ImportRun {
    private final UnitOfWork unitOfWork;
    private final Importer importer;
    private final CheckedFile checked;
    private final Optional<JobRun> job;
    private final String id;
    private final FileImportRepository fileImportRepository;
    private boolean inPortions;
    private Optional<ImportOutcome> receipt = Optional.empty();

    StagedRun(
            FileImportRepository fileImportRepository,
            UnitOfWork unitOfWork,
            Importer importer,
            String id,
            CheckedFile checked,
            Optional<JobRun> job) {
        this.fileImportRepository = fileImportRepository;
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
            unitOfWork.inTransaction(() -> whole(() -> inPortions ? ListOutcome.Stored.NOTHING : outcome));
        }
        return receipt.orElseThrow();
    }

    @Override
    public ListOutcome whole(Supplier<ListOutcome> write) {
        job.ifPresent(run -> run.passPointOfNoReturn());

        StagedFile file = fileImportRepository.lock(id);
        String jobId = job.map(JobRun::id).orElse("");
        receipt = fileImportRepository
                .committed(file, importer)
                .filter(other -> other.stage() == StagedFile.Stage.RECORDED
                        || !other.job().equals(jobId))
                .map(other -> ImportOutcome.Receipt.repeated(other, fileImportRepository));
        if (receipt.isPresent()) {
            return ListOutcome.Stored.NOTHING;
        }
        ListOutcome outcome = write.get();
        if (outcome instanceof ListOutcome.Stored stored) {
            // a job that writes portions cannot tell its own rows from those that were left out as repeated
            fileImportRepository.start(
                    file,
                    importer,
                    jobId,
                    inPortions ? file.leftOut() : checked.check().faultyRows());
            fileImportRepository.wrote(id, stored);
            fileImportRepository.finish(id, unitOfWork.now());
            receipt = Optional.of(ImportOutcome.Receipt.of(fileImportRepository.lock(id), checked.check()));
        }
        return outcome;
    }

    @Override
    public ListOutcome portion(Supplier<ListOutcome> write) {
        job.ifPresent(run -> run.passPointOfNoReturn());
        ListOutcome outcome = write.get();
        if (outcome instanceof ListOutcome.Stored stored) {
            inPortions = true;
            fileImportRepository.wrote(id, stored);
        }
        return outcome;
    }

    @Override
    public void progress(int rowsWritten) {
        int rows = checked.check().rowCount();
        job.ifPresent(run -> run.progress((rows + rowsWritten) / 2, rows));
    }
}
