package com.jitrace.app.supply.receiving;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.gate.GateExpectedPartNumber;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Opens and closes receiving gates. While a gate is open for a part number, parts of that number can be received only at gates. */
@ApplicationScoped
public class ReceivingGateService {
    private static final int ROWS_MAX = 200;

    public sealed interface Opening permits Opened, NotOpened {}

    public record Opened(String gate) implements Opening {}

    /**
     * Not opened.
     *
     * @param code key of the text that says why
     */
    public record NotOpened(String code) implements Opening {}

    /** A gate with its part numbers (product ids). */
    public record View(ReceivingGate gate, List<String> products) {
        public View {
            products = List.copyOf(products);
        }
    }

    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final ReadModelQueries readModelQueries;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final ReceivingGateRepository receivingGateRepository;
    private final GateForScanQueries gateForScanQueries;

    @Inject
    ReceivingGateService(
            UnitOfWork unitOfWork,
            SecurityLog log,
            ReadModelQueries readModelQueries,
            GatePartNumberRepository gatePartNumberRepository,
            ReceivingGateRepository receivingGateRepository,
            GateForScanQueries gateForScanQueries) {
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.readModelQueries = readModelQueries;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.receivingGateRepository = receivingGateRepository;
        this.gateForScanQueries = gateForScanQueries;
    }

    @Allowed(Role.BRAND_ADMIN)
    public Opening open(GateSettingsInput wish) {
        SignedInUser who = unitOfWork.user();
        if (wish.name().isEmpty()
                || wish.name().length() > GateSettingsInput.TEXT_CHARACTERS_MAX
                || wish.site().length() > GateSettingsInput.TEXT_CHARACTERS_MAX) {
            return new NotOpened("receiving.gate-name");
        }
        if (!AreaHierarchy.knownOnChain(wish.region())) {
            return new NotOpened("receiving.gate-region");
        }
        if (wish.products().isEmpty() || wish.products().size() > GateSettingsInput.PRODUCTS_MAX) {
            return new NotOpened("receiving.gate-parts");
        }
        Opening opening = unitOfWork.inDatabaseOf(who.organisation(), () -> open(who, wish));
        if (opening instanceof Opened) {
            log.record(who, SecurityEvent.Kind.GATE_OPENED, wish.name());
        }
        return opening;
    }

    private Opening open(SignedInUser who, GateSettingsInput wish) {
        if (wish.products().stream()
                .anyMatch(product -> readModelQueries.product(product).isEmpty())) {
            return new NotOpened("receiving.gate-part-unknown");
        }
        ReceivingGate gate = new ReceivingGate(unitOfWork.newId(), wish, who.accountId(), unitOfWork.now());
        receivingGateRepository.insert(gate);
        gateForScanQueries.flush();
        wish.products()
                .forEach(product -> gatePartNumberRepository.insert(new GateExpectedPartNumber(gate.id(), product)));
        return new Opened(gate.id());
    }

    /** Closes a gate. Its part numbers can then be received without a gate, unless another gate expects them. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean close(String gate) {
        SignedInUser who = unitOfWork.user();
        Optional<String> closed = unitOfWork.inDatabaseOf(
                who.organisation(),
                () -> gateForScanQueries.lockGate(gate).map(found -> {
                    found.close(unitOfWork.now());
                    return found.name();
                }));
        closed.ifPresent(name -> log.record(who, SecurityEvent.Kind.GATE_CLOSED, name));
        return closed.isPresent();
    }

    /** The open gates, by name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<View> all() {
        return unitOfWork.inTransaction(() -> receivingGateRepository.open(ROWS_MAX).stream()
                .map(gate -> new View(gate, gatePartNumberRepository.of(gate.id())))
                .toList());
    }
}
