package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.CodeQuotaCalculator;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.SaveResult;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Takes a list of serials that is too long for a table: stores it encrypted while it arrives, and starts the job that adopts it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class SerialUploadService {
    public static final int SERIALS_MAX = 10_000_000;

    private static final int SERIALS_PER_TRANSACTION = 400 * SerialCipher.BLOCK_SERIALS;

    private final UnitOfWork unitOfWork;
    private final SerialAdoptionService serialAdoptionService;
    private final SerialAdoptionWriter serialAdoptionWriter;
    private final CodeQuotaCalculator codeQuotaCalculator;
    private final JobService jobService;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    SerialUploadService(
            UnitOfWork unitOfWork,
            SerialAdoptionService serialAdoptionService,
            SerialAdoptionWriter serialAdoptionWriter,
            CodeQuotaCalculator codeQuotaCalculator,
            JobService jobService,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.unitOfWork = unitOfWork;
        this.serialAdoptionService = serialAdoptionService;
        this.serialAdoptionWriter = serialAdoptionWriter;
        this.codeQuotaCalculator = codeQuotaCalculator;
        this.jobService = jobService;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /**
     * The outcome's ids are the batch and the job.
     *
     * @param asWritten whether serials that look damaged are meant so
     */
    public SaveResult upload(String gtin, SerialListOptions form, boolean asWritten, InputStream file)
            throws IOException {
        try {
            SerialList list = serialAdoptionService.begin(gtin, form);
            return list.right.partner().isEmpty()
                    ? upload(list, serialAdoptionWriter.draft(list.right, form, 0), asWritten, file)
                    : SaveResult.NotStored.of("", "serials.not-yours");
        } catch (AdoptionRefusedException e) {
            return e.outcome();
        }
    }

    /** What a broken connection leaves behind is given up by {@link FailedSerialAdoptionListener}. */
    private SaveResult upload(SerialList list, SerialAdoption adoption, boolean asWritten, InputStream file)
            throws IOException {
        SerialCipher secret = serialAdoptionWriter.secret(list.right.brand());
        long licensed = unitOfWork.inTransaction(() -> {
            serialAdoptionRepository.add(adoption);
            return codeQuotaCalculator.left();
        });
        try {
            new SerialLineReader(asWritten, (text, line) -> {
                        list.add(line, text);
                        if (list.count() > Math.min(licensed, SERIALS_MAX)) {
                            throw licensed < SERIALS_MAX
                                    ? new AdoptionRefusedException(0, "order.licence", licensed)
                                    : new AdoptionRefusedException(line, "serials.too-many", SERIALS_MAX);
                        } else if (list.rows.size() == SERIALS_PER_TRANSACTION) {
                            store(secret, adoption, list);
                        }
                    })
                    .read(file);
            store(secret, adoption, list);
            return serialAdoptionWriter.alone(list.right.brand(), () -> start(adoption.ref(), list.requireAllowed()));
        } catch (AdoptionRefusedException e) {
            unitOfWork.inTransaction(() -> serialAdoptionRepository.giveUp(adoption.ref()));
            return e.outcome();
        }
    }

    private void store(SerialCipher secret, SerialAdoption adoption, SerialList list) {
        unitOfWork.inTransaction(() -> {
            if (!serialAdoptionRepository.isUploading(adoption.ref())) {
                throw new AdoptionRefusedException(0, "serials.too-slow");
            }
            serialAdoptionRepository.addBlocks(secret, adoption, list.count() - list.rows.size(), list.rows);
            return true;
        });
        list.rows.clear();
    }

    private SaveResult start(BatchRef ref, SerialList list) {
        String job = jobService
                .start(new JobRequest(
                        SerialIndexJob.KIND, ref.value(), CanonicalJson.EMPTY.with("batch", ref.value()), list.count()))
                .id();
        serialAdoptionWriter.reserve(list.right, ref, list.count(), job);
        return new SaveResult.Stored(List.of(ref.value(), job), list.count(), 0, List.of());
    }
}
