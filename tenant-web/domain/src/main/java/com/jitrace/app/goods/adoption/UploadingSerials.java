package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.Quota;
import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialSecret;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Takes a list of serials that is too long for a table: stores it encrypted while it arrives, and starts the job that adopts it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class UploadingSerials {
    public static final int SERIALS_MAX = 10_000_000;

    private static final int SERIALS_PER_TRANSACTION = 400 * SerialSecret.BLOCK_SERIALS;

    private final UnitOfWork unitOfWork;
    private final AdoptingSerials adopting;
    private final AdoptionWriter writer;
    private final Quota quota;
    private final Jobs jobs;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    UploadingSerials(
            UnitOfWork unitOfWork,
            AdoptingSerials adopting,
            AdoptionWriter writer,
            Quota quota,
            Jobs jobs,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.unitOfWork = unitOfWork;
        this.adopting = adopting;
        this.writer = writer;
        this.quota = quota;
        this.jobs = jobs;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /**
     * The outcome's ids are the batch and the job.
     *
     * @param asWritten whether serials that look damaged are meant so
     */
    public ListOutcome upload(String gtin, SerialForm form, boolean asWritten, InputStream file) throws IOException {
        try {
            SerialList list = adopting.begin(gtin, form);
            return list.right.partner().isEmpty()
                    ? upload(list, writer.draft(list.right, form, 0), asWritten, file)
                    : ListOutcome.NotStored.of("", "serials.not-yours");
        } catch (NotAdopted e) {
            return e.outcome();
        }
    }

    /** What a broken connection leaves behind is given up by {@link ForgettingAdoptions}. */
    private ListOutcome upload(SerialList list, Adoption adoption, boolean asWritten, InputStream file)
            throws IOException {
        SerialSecret secret = writer.secret(list.right.brand());
        long licensed = unitOfWork.inTransaction(() -> {
            serialAdoptionRepository.add(adoption);
            return quota.left();
        });
        try {
            new SerialLines(asWritten, (text, line) -> {
                        list.add(line, text);
                        if (list.count() > Math.min(licensed, SERIALS_MAX)) {
                            throw licensed < SERIALS_MAX
                                    ? new NotAdopted(0, "order.licence", licensed)
                                    : new NotAdopted(line, "serials.too-many", SERIALS_MAX);
                        } else if (list.rows.size() == SERIALS_PER_TRANSACTION) {
                            store(secret, adoption, list);
                        }
                    })
                    .read(file);
            store(secret, adoption, list);
            return writer.alone(list.right.brand(), () -> start(adoption.ref(), list.requireAllowed()));
        } catch (NotAdopted e) {
            unitOfWork.inTransaction(() -> serialAdoptionRepository.giveUp(adoption.ref()));
            return e.outcome();
        }
    }

    private void store(SerialSecret secret, Adoption adoption, SerialList list) {
        unitOfWork.inTransaction(() -> {
            if (!serialAdoptionRepository.isUploading(adoption.ref())) {
                throw new NotAdopted(0, "serials.too-slow");
            }
            serialAdoptionRepository.addBlocks(secret, adoption, list.count() - list.rows.size(), list.rows);
            return true;
        });
        list.rows.clear();
    }

    private ListOutcome start(String ref, SerialList list) {
        String job = jobs.start(
                        new JobRequest(IndexingSerials.KIND, ref, CanonicalJson.EMPTY.with("batch", ref), list.count()))
                .id();
        writer.reserve(list.right, ref, list.count(), job);
        return new ListOutcome.Stored(List.of(ref, job), list.count(), 0, List.of());
    }
}
