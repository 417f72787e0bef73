package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisDocument;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.format.LimitedEpcisDocumentStream;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Takes EPCIS documents of the signed-in user's organisation, and tells what became of them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisCaptureService {
    static final int OPEN_CAPTURES_MAX = 50;
    static final long STORED_CHARACTERS_MAX = 20_000_000_000L;
    private static final int ERRORS_IN_LISTS_MAX = 3;
    static final int HEAP_BYTES_PER_BYTE = 4;
    private static final MemoryWorkSlots READERS =
            new MemoryWorkSlots("EPCIS documents", WorkKind.EPCIS.threads(), 20_000);

    /** @param event its eventID */
    public record OfOneEvent(EpcisCapture capture, String event) {}

    private final UnitOfWork unitOfWork;
    private final ChainAvailability chainAvailability;
    private final WorkRunner runner;
    private final PartnerStorageQuota partnerStorageQuota;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private final EpcisEventRepository epcisEventRepository;

    @Inject
    EpcisCaptureService(
            UnitOfWork unitOfWork,
            ChainAvailability chainAvailability,
            WorkRunner runner,
            PartnerStorageQuota partnerStorageQuota,
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository epcisCaptureRepository,
            EpcisEventRepository epcisEventRepository) {
        this.unitOfWork = unitOfWork;
        this.chainAvailability = chainAvailability;
        this.runner = runner;
        this.partnerStorageQuota = partnerStorageQuota;
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
        this.epcisEventRepository = epcisEventRepository;
    }

    /** Checks the form, stores the document and starts its job; throws {@link EpcisException}. */
    public EpcisCapture capture(InputStream document, EpcisCapture.OnError onError) {
        return read(document, read -> start(read, onError));
    }

    /** The same for exactly one event. */
    public OfOneEvent captureOne(InputStream event) {
        return read(event, read -> {
            if (read.size() != 1) {
                throw EpcisException.invalid("Send one event here, and several to /epcis/capture.");
            }
            return new OfOneEvent(
                    start(read, EpcisCapture.OnError.ROLLBACK),
                    read.events().values().iterator().next().id());
        });
    }

    /** By way of a file, so that a slow sender holds neither memory nor a slot. */
    private <T> T read(InputStream document, Function<EpcisDocument, T> work) {
        chainAvailability.mustBeOpen();
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("jitrace-epcis", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            file.transferFrom(Channels.newChannel(document), 0, LimitedEpcisDocumentStream.DOCUMENT_BYTES_MAX + 1L);
            // transferFrom hides a failure after the first bytes, such as that of a body over its limit
            LimitedEpcisDocumentStream.requireSize(file.size() + document.readNBytes(1).length);
            if (!ReadMemoryBudget.isEnoughFor(file.size() * HEAP_BYTES_PER_BYTE)) {
                throw new EpcisException(
                        EpcisException.Kind.CAPTURE_LIMIT,
                        "This server has memory for documents of " + ReadMemoryBudget.bytes() / HEAP_BYTES_PER_BYTE
                                + " bytes. Send less at once, or ask the operators for a larger heap.");
            }
            // the memory first, so that a document which waits for it keeps no small one from a slot
            try (MemoryWorkSlots.Slot memory = ReadMemoryBudget.reserve(file.size() * HEAP_BYTES_PER_BYTE)) {
                return READERS.work(() -> work.apply(EpcisDocument.read(Channels.newInputStream(file))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private EpcisCapture start(EpcisDocument document, EpcisCapture.OnError onError) {
        if (onError == EpcisCapture.OnError.ROLLBACK && !document.faults().isEmpty()) {
            EpcisEventFault first = document.faults().getFirst();
            throw new EpcisException(
                    EpcisException.Kind.INVALID,
                    "Nothing was stored. Event " + first.event() + ": " + first.detail(),
                    document.faults());
        }
        SignedInUser who = unitOfWork.user();
        partnerStorageQuota.requireRoom(who.organisation());
        long now = unitOfWork.now();
        return unitOfWork.inTransaction(() -> {
            requireRoom();
            long number = captureJobRepository.insert(unitOfWork.newId(), who.accountId(), onError, now);
            epcisCaptureRepository.refuse(number, document.faults(), now);
            epcisCaptureRepository.add(number, document.events());
            epcisCaptureRepository.warn(number, document.warnings(), now);
            runner.wakeAfterCommit(WorkKind.EPCIS);
            return epcisCaptureRepository.read(number, ERRORS_IN_LISTS_MAX);
        });
    }

    private void requireRoom() {
        if (captureJobRepository.countOpen() >= OPEN_CAPTURES_MAX) {
            throw new EpcisException(
                    EpcisException.Kind.TOO_MANY,
                    OPEN_CAPTURES_MAX + " captures are running. Send this one again when some have ended.");
        }
        if (epcisEventRepository.capturedCharacters() >= STORED_CHARACTERS_MAX) {
            throw new EpcisException(
                    EpcisException.Kind.CAPTURE_LIMIT,
                    "Your organisation has stored its " + STORED_CHARACTERS_MAX
                            + " characters of events. Tell the operators.");
        }
    }

    public Optional<EpcisCapture> find(String id) {
        return unitOfWork.inTransaction(() -> epcisCaptureRepository
                .numberOf(id)
                .map(number -> epcisCaptureRepository.read(number, LimitedEpcisDocumentStream.EVENTS_MAX)));
    }

    /**
     * Newest first, each with its first faults.
     *
     * @param before the id of a capture, or ""
     */
    public List<EpcisCapture> list(String before, int rowsMax) {
        return unitOfWork.inTransaction(() -> captureJobRepository.listBefore(before, rowsMax, ERRORS_IN_LISTS_MAX));
    }
}
