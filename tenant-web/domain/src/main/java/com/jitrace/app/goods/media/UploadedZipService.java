package com.jitrace.app.goods.media;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.NoFreeSlotException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;

/** Stores the documents and pictures of an uploaded ZIP file. A file that is refused stops only the rows that name it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class UploadedZipService {
    static final int FILES_MAX = 500;
    static final long BYTES_MAX = 50L << 20;
    static final long UNPACKED_BYTES_MAX = 200L << 20;

    /** Of all pictures together. Decoding takes its time for each pixel, however few bytes a picture has. */
    static final long MEGAPIXELS_MAX = 1_000;

    /** A request unpacks so much itself, within seconds. More is left to a job. */
    static final int FILES_AT_ONCE_MAX = 100;

    static final long MEGAPIXELS_AT_ONCE_MAX = 50;

    /** Of one organisation; each keeps its ZIP file on disk. */
    static final int OPEN_JOBS_MAX = 10;

    private static final int AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 1_000;

    /** Not those of single uploads, because a ZIP file takes longer. */
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("ZIP files", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    /** With folders and the files that systems add. */
    private static final int ENTRIES_MAX = 4 * FILES_MAX;

    public sealed interface Outcome {}

    /** @param id for {@link UploadedZip#OPTION} */
    public record Stored(String id, List<UploadedZipEntry> entries) implements Outcome {}

    /** @param id of the job that stores the files, and for {@link UploadedZip#OPTION} once that is done */
    public record Unpacking(String id) implements Outcome {}

    public record Refused(LocalisableMessage why) implements Outcome {}

    private final Set<OrganisationId> uploading = ConcurrentHashMap.newKeySet();
    private final UnitOfWork unitOfWork;
    private final MediaUploadService mediaUploadService;
    private final UploadedZipRepository uploadedZipRepository;
    private final JobService jobService;

    @Inject
    UploadedZipService(
            UnitOfWork unitOfWork,
            MediaUploadService mediaUploadService,
            UploadedZipRepository uploadedZipRepository,
            JobService jobService) {
        this.jobService = jobService;
        this.unitOfWork = unitOfWork;
        this.mediaUploadService = mediaUploadService;
        this.uploadedZipRepository = uploadedZipRepository;
    }

    /** Throws {@link NoFreeSlotException} while the organisation uploads another ZIP file or has too many waiting, or too many others upload one. */
    public Outcome upload(InputStream upload) {
        OrganisationId sender = unitOfWork.user().organisation();
        if (!uploading.add(sender)) {
            throw new NoFreeSlotException(1, 0);
        }
        try (MemoryWorkSlots.Slot slot = SLOTS.take();
                UploadFile spooled = UploadFile.of(upload, BYTES_MAX)) {
            return spooled.bytes() > BYTES_MAX ? tooLarge() : accept(spooled.file());
        } finally {
            uploading.remove(sender);
        }
    }

    /** The job that has not yet stored the files of this archive, if there is one. */
    public Optional<Job> unpacking(String id) {
        return jobService.find(id).filter(job -> job.kind().equals(UploadedZipJob.KIND) && !job.isOver());
    }

    private Outcome accept(Path file) {
        try (OpenZipFile zip = new OpenZipFile(file)) {
            if (zip.entryCount() > ENTRIES_MAX) {
                return tooLarge();
            }
            List<? extends ZipEntry> files = zip.files();
            if (files.isEmpty()) {
                return new Refused(LocalisableMessage.of("archive.empty"));
            } else if (files.size() > FILES_MAX
                    || files.stream().mapToDouble(ZipEntry::getSize).sum() > UNPACKED_BYTES_MAX) {
                return tooLarge();
            }
            long pixels = zip.pixels();
            if (pixels > MEGAPIXELS_MAX * 1_000_000) {
                return new Refused(LocalisableMessage.of("archive.too-many-pixels", MEGAPIXELS_MAX));
            }
            return files.size() > FILES_AT_ONCE_MAX || pixels > MEGAPIXELS_AT_ONCE_MAX * 1_000_000
                    ? startJob(file, files.size())
                    : unpack(zip);
        } catch (IOException e) {
            return new Refused(LocalisableMessage.of("archive.unreadable"));
        }
    }

    private Unpacking startJob(Path file, int files) {
        if (unitOfWork.readOnly(uploadedZipRepository::openJobs) >= OPEN_JOBS_MAX) {
            throw new NoFreeSlotException(OPEN_JOBS_MAX, 0);
        }
        return new Unpacking(jobService
                .startWithInput(
                        new JobRequest(UploadedZipJob.KIND, String.valueOf(files), CanonicalJson.EMPTY, files), file)
                .id());
    }

    private Stored unpack(OpenZipFile zip) throws IOException {
        List<UploadedZipEntry> entries = new ArrayList<>();
        for (ZipEntry entry : zip.files()) {
            entries.add(zip.store(entry, mediaUploadService, unitOfWork.user()));
        }
        String id = unitOfWork.newId();
        return unitOfWork.inTransaction(() -> {
            uploadedZipRepository.add(id, entries, unitOfWork.now());
            return new Stored(id, entries);
        });
    }

    private static Refused tooLarge() {
        return new Refused(
                LocalisableMessage.of("archive.too-large", FILES_MAX, BYTES_MAX >> 20, UNPACKED_BYTES_MAX >> 20));
    }
}
