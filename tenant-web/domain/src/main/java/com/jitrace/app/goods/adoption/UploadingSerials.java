package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.code.Quota;
import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.goods.serial.store.SerialSecret;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.ListOutcome;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.hibernate.Session;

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

    @Inject
    UploadingSerials(UnitOfWork unitOfWork, AdoptingSerials adopting, AdoptionWriter writer, Quota quota, Jobs jobs) {
        this.unitOfWork = unitOfWork;
        this.adopting = adopting;
        this.writer = writer;
        this.quota = quota;
        this.jobs = jobs;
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
        long licensed = unitOfWork.inOwnDatabase(session -> {
            new SerialAdoptionRepository(session).add(adoption);
            return quota.left(session);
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
            return writer.alone(
                    list.right.brand(), session -> start(session, adoption.ref(), list.requireAllowed(session)));
        } catch (NotAdopted e) {
            unitOfWork.inOwnDatabase(session -> new SerialAdoptionRepository(session).giveUp(Sql.of("ref = ?", adoption.ref())));
            return e.outcome();
        }
    }

    private void store(SerialSecret secret, Adoption adoption, SerialList list) {
        unitOfWork.inOwnDatabase(session -> {
            SerialAdoptionRepository rows = new SerialAdoptionRepository(session);
            if (rows.where(Sql.of("ref = ? AND state = 'UPLOADING'", adoption.ref()))
                    .isEmpty()) {
                throw new NotAdopted(0, "serials.too-slow");
            }
            rows.addBlocks(secret, adoption, list.count() - list.rows.size(), list.rows);
            return true;
        });
        list.rows.clear();
    }

    private ListOutcome start(Session session, String ref, SerialList list) {
        String job = jobs.start(
                        session,
                        new JobRequest(IndexingSerials.KIND, ref, CanonicalJson.EMPTY.with("batch", ref), list.count()))
                .id();
        writer.reserve(session, list.right, ref, list.count(), job);
        return new ListOutcome.Stored(List.of(ref, job), list.count(), 0, List.of());
    }
}
