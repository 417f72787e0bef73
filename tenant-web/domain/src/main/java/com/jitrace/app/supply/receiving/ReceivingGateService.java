package com.jitrace.app.supply.receiving;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.gate.GatePartNumberRepository;
import com.jitrace.app.supply.gate.GateSettingsInput;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Opens, changes and closes receiving gates. While a gate is open for a part number, parts of that number can be received only at gates. */
@ApplicationScoped
public class ReceivingGateService {
    /** The code of the refusal to change a gate that the organisation does not have. */
    public static final String UNKNOWN_GATE = "receiving.gate-unknown";

    private static final int ROWS_MAX = 200;

    public sealed interface Opening permits Opened, NotOpened {}

    public record Opened(String gate) implements Opening {}

    /**
     * Not opened or changed.
     *
     * @param code key of the text that says why
     */
    public record NotOpened(String code) implements Opening {}

    /** A gate with its part numbers (product ids). */
    public record View(ReceivingGate gate, List<ProductId> products) {
        public View {
            products = List.copyOf(products);
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecurityLog log;
    private final ReadModelQueries readModelQueries;
    private final GatePartNumberRepository gatePartNumberRepository;
    private final ReceivingGateRepository receivingGateRepository;
    private final GateForScanQueries gateForScanQueries;

    @Inject
    ReceivingGateService(
            UnitOfWork unitOfWork,
            Databases databases,
            SecurityLog log,
            ReadModelQueries readModelQueries,
            GatePartNumberRepository gatePartNumberRepository,
            ReceivingGateRepository receivingGateRepository,
            GateForScanQueries gateForScanQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.log = log;
        this.readModelQueries = readModelQueries;
        this.gatePartNumberRepository = gatePartNumberRepository;
        this.receivingGateRepository = receivingGateRepository;
        this.gateForScanQueries = gateForScanQueries;
    }

    @Allowed(Role.BRAND_ADMIN)
    public Opening open(GateSettingsInput wish) {
        return save(wish, SecurityEvent.Kind.GATE_OPENED, () -> {
            ReceivingGate gate = new ReceivingGate(
                    unitOfWork.newId(), wish, unitOfWork.user().accountId(), unitOfWork.now());
            receivingGateRepository.insert(gate);
            return gate;
        });
    }

    /** Changes an open or a closed gate. Its decisions and the samples that were measured stay. */
    @Allowed(Role.BRAND_ADMIN)
    public Opening change(String gate, GateSettingsInput wish) {
        return unitOfWork.readOnly(() -> receivingGateRepository.find(gate)).isEmpty()
                ? new NotOpened(UNKNOWN_GATE)
                : save(
                        wish,
                        SecurityEvent.Kind.GATE_CHANGED,
                        () -> receivingGateRepository.find(gate).orElseThrow());
    }

    private Opening save(GateSettingsInput wish, SecurityEvent.Kind event, Supplier<ReceivingGate> gate) {
        Optional<String> fault = fault(wish);
        if (fault.isPresent()) {
            return new NotOpened(fault.get());
        }
        Opening opening = unitOfWork.inTransaction(() -> {
            receivingGateRepository.lockAll();
            if (wish.products().stream()
                    .anyMatch(product -> readModelQueries.product(product).isEmpty())) {
                return new NotOpened("receiving.gate-part-unknown");
            }
            ReceivingGate saved = gate.get();
            saved.change(wish);
            gatePartNumberRepository.replace(saved.id(), wish.products());
            return new Opened(saved.id());
        });
        if (opening instanceof Opened) {
            log.record(unitOfWork.user(), event, wish.name());
        }
        return opening;
    }

    private static Optional<String> fault(GateSettingsInput wish) {
        if (wish.name().isEmpty()
                || wish.name().length() > GateSettingsInput.TEXT_CHARACTERS_MAX
                || wish.site().length() > GateSettingsInput.TEXT_CHARACTERS_MAX) {
            return Optional.of("receiving.gate-name");
        }
        if (!AreaHierarchy.knownOnChain(wish.region())) {
            return Optional.of("receiving.gate-region");
        }
        return wish.products().isEmpty() || wish.products().size() > GateSettingsInput.PRODUCTS_MAX
                ? Optional.of("receiving.gate-parts")
                : Optional.empty();
    }

    /** Opens a closed gate again; false when there is no such gate, or it is open. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean reopen(String gate) {
        Optional<String> reopened = unitOfWork.inTransaction(() -> {
            receivingGateRepository.lockAll();
            return receivingGateRepository
                    .find(gate)
                    .filter(ReceivingGate::isClosed)
                    .map(found -> {
                        found.reopen();
                        return found.name();
                    });
        });
        reopened.ifPresent(name -> log.record(unitOfWork.user(), SecurityEvent.Kind.GATE_OPENED, name));
        return reopened.isPresent();
    }

    /** Closes a gate. Its part numbers can then be received without a gate, unless another gate expects them. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean close(String gate) {
        SignedInUser who = unitOfWork.user();
        Optional<String> closed = databases.inTransaction(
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
        return list(gate -> !gate.isClosed());
    }

    /** The open gates, and then the closed ones. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<View> withClosed() {
        return list(gate -> true);
    }

    private List<View> list(Predicate<ReceivingGate> wanted) {
        return unitOfWork.inTransaction(() -> receivingGateRepository.all(ROWS_MAX).stream()
                .filter(wanted)
                .map(gate -> new View(gate, gatePartNumberRepository.of(gate.id())))
                .toList());
    }
}
