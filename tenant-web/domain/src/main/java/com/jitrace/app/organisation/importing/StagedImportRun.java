package com.jitrace.app.organisation.importing;

import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.SaveResult;
import java.util.Optional;
import java.util.function.Supplier;

/** Records a staged file. */
final class StagedImportRun implements ImportRun {
    private final UnitOfWork unitOfWork;
    private final Importer importer;
    private final CheckedImportFile checked;
    private final Optional<JobRun> job;
    private final String id;
    private final FileImportRepository fileImportRepository;
    private boolean inPortions;
    private Optional<ImportResult> receipt = Optional.empty();

    StagedImportRun(
            FileImportRepository fileImportRepository,
            UnitOfWork unitOfWork,
            Importer importer,
            String id,
            CheckedImportFile checked,
            Optional<JobRun> job) {
        this.fileImportRepository = fileImportRepository;
        this.unitOfWork = unitOfWork;
        this.importer = importer;
        this.id = id;
        this.checked = checked;
        this.job = job;
    }

    ImportResult record() {
        SaveResult outcome = checked.writer().write(this);
        if (outcome instanceof SaveResult.NotStored not) {
            return new ImportResult.Refused(not.faults().getFirst());
        }
        if (receipt.isEmpty()) {
            unitOfWork.inTransaction(() -> whole(() -> inPortions ? SaveResult.Stored.NOTHING : outcome));
        }
        return receipt.orElseThrow();
    }

    @Override
    public SaveResult whole(Supplier<SaveResult> write) {
        job.ifPresent(run -> run.passPointOfNoReturn());

        StagedFile file = fileImportRepository.lock(id);
        String jobId = job.map(JobRun::id).orElse("");
        receipt = fileImportRepository
                .committed(file, importer)
                .filter(other -> other.stage() == StagedFile.Stage.RECORDED
                        || !other.job().equals(jobId))
                .map(other -> ImportResult.Receipt.repeated(other, fileImportRepository));
        if (receipt.isPresent()) {
            return SaveResult.Stored.NOTHING;
        }
        SaveResult outcome = write.get();
        if (outcome instanceof SaveResult.Stored stored) {
            // a job that writes portions cannot tell its own rows from those that were left out as repeated
            fileImportRepository.start(
                    file,
                    importer,
                    jobId,
                    inPortions ? file.leftOut() : checked.check().faultyRows());
            fileImportRepository.wrote(id, stored);
            fileImportRepository.finish(id, unitOfWork.now());
            receipt = Optional.of(ImportResult.Receipt.of(fileImportRepository.lock(id), checked.check()));
        }
        return outcome;
    }

    @Override
    public SaveResult portion(Supplier<SaveResult> write) {
        job.ifPresent(run -> run.passPointOfNoReturn());
        SaveResult outcome = write.get();
        if (outcome instanceof SaveResult.Stored stored) {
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
