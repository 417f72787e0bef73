package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lists the parts that have come to a gate before their records. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK})
public class PartsAwaitingRecordsService {
    public static final int ROWS_MAX = 2_000;

    /** @param label the code or mark that was scanned */
    public record UnrecordedPart(String id, String label, String gateId, long since) {}

    private final UnitOfWork unitOfWork;
    private final WaitingGateScanRepository waitingGateScanRepository;

    @Inject
    PartsAwaitingRecordsService(UnitOfWork unitOfWork, WaitingGateScanRepository waitingGateScanRepository) {
        this.unitOfWork = unitOfWork;
        this.waitingGateScanRepository = waitingGateScanRepository;
    }

    /** Newest first. */
    public List<UnrecordedPart> list() {
        return unitOfWork.inTransaction(() -> waitingGateScanRepository.newest(ROWS_MAX)).stream()
                .map(one -> new UnrecordedPart(one.seenHash(), label(one.seen()), one.gateId(), one.scannedAt()))
                .toList();
    }

    private static String label(String seen) {
        return ScannedLabelText.code(seen)
                .map(Code::value)
                .or(() -> ScannedLabelText.printed(seen).map(PrintedSerial::legible))
                .orElse(seen);
    }

    public long count() {
        return unitOfWork.inTransaction(waitingGateScanRepository::count);
    }

    /** For a part whose record will never come. Its decision stays. */
    public boolean remove(String id) {
        return unitOfWork.inTransaction(() -> waitingGateScanRepository.remove(id));
    }
}
