package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.code.BatchRefGenerator;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.code.QuotaReservation;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * Lets a supplier draw codes from the manufacturer's quota, within its allotment, a valid authorisation and the manufacturer's licence; one lock in
 * the manufacturer's database covers all these checks. Only brands can issue codes, so the manufacturer's key signs the issue, in the name of the
 * administrator who granted the allotment.
 */
@ApplicationScoped
@Allowed(Role.SUPPLIER)
public class SupplierCodeOrderService {
    /** Most codes in one draw, because their list is a single file. */
    public static final int CODES_MAX = CodeListWriter.CODES_MAX;

    /** How often the list of one draw can be downloaded. */
    public static final int FETCHES_MAX = 5;

    public sealed interface Outcome permits Drawn, NotDrawn {}

    /** @param ref the five symbols that every code of the batch starts with */
    public record Drawn(BatchRef ref) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotDrawn(String code, String argument) implements Outcome {}

    public sealed interface Fetch permits Fetched, NotFetched, Unknown {}

    /** CSV (RFC 4180): item, gtin, code, link. */
    public record Fetched(BatchRef ref, String csv) implements Fetch {}

    /** @param code key of the text that says what to do */
    public record NotFetched(String code) implements Fetch {}

    /** The supplier has not drawn such a batch. */
    public record Unknown() implements Fetch {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final QuotaReservation reserving;
    private final CodeListWriter codeListWriter;
    private final ReadModelQueries readModelQueries;
    private final AccountService accountService;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final BatchRefGenerator batchRefGenerator;
    private final PartAllotmentRepository partAllotmentRepository;
    private final SupplierCodeBatchRepository supplierCodeBatchRepository;

    @Inject
    SupplierCodeOrderService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            QuotaReservation reserving,
            CodeListWriter codeListWriter,
            ReadModelQueries readModelQueries,
            AccountService accountService,
            EventPublisher eventPublisher,
            SecurityLog log,
            BatchRefGenerator batchRefGenerator,
            PartAllotmentRepository partAllotmentRepository,
            SupplierCodeBatchRepository supplierCodeBatchRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.reserving = reserving;
        this.codeListWriter = codeListWriter;
        this.readModelQueries = readModelQueries;
        this.accountService = accountService;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.batchRefGenerator = batchRefGenerator;
        this.partAllotmentRepository = partAllotmentRepository;
        this.supplierCodeBatchRepository = supplierCodeBatchRepository;
    }

    /**
     * Draws codes of a part number.
     *
     * @param party the supplier's own party for the manufacturer
     */
    public Outcome draw(PartyId party, ProductId product, int count) {
        if (count < 1 || count > CODES_MAX) {
            return new NotDrawn("part.draw-count", String.format("%,d", CODES_MAX));
        }
        SignedInUser who = unitOfWork.user();
        Optional<Party> own = own(party);
        Optional<SignedInUser> granter = own.flatMap(mine -> databases
                .inTransaction(
                        mine.tenant(),
                        () -> partAllotmentRepository.find(mine.id(), product).map(CodeAllotment::grantedBy))
                .flatMap(accountService::byId));
        if (own.isEmpty() || granter.isEmpty()) {
            return new NotDrawn("part.unknown", "");
        }
        BatchRef ref = batchRefGenerator.unusedRef();
        return databases.inTransaction(own.get().tenant(), () -> {
            reserving.alone();
            Optional<CodeAllotment> allotment = partAllotmentRepository.find(party, product);
            if (allotment.isEmpty() || !supplierAuthorisationChecker.covers(party, product)) {
                return new NotDrawn("part.not-authorised-now", "");
            }
            long left = allotment.get().granted() - allotmentLookup.drawn(allotment.get());
            if (count > left) {
                return new NotDrawn("part.draw-left", String.format("%,d", Math.max(0, left)));
            }
            CodeOrderService.Order order = reserving.reserve(granter.get(), ref, product, count);
            if (order instanceof CodeOrderService.NotOrdered not) {
                return new NotDrawn(
                        not.code().equals("order.licence") ? "part.draw-licence" : not.code(), not.argument());
            }
            supplierCodeBatchRepository.insert(
                    new SupplierCodeBatch(ref, allotment.get().id(), count, who.accountId(), unitOfWork.now()));
            eventPublisher.publish(new CodesDrawnEvent(
                    ref.value(), who.organisationName(), granter.get().accountId()));
            return new Drawn(ref);
        });
    }

    /** The list of a batch that the signed-in supplier drew. Each download is recorded on both sides, and their number is limited. */
    public Fetch fetch(BatchRef ref) {
        RequestOrigin.requireRecentFactor();
        SignedInUser who = unitOfWork.user();
        for (Party party : organisationDirectory.parties(who.organisation(), PartyScope.NOT_DECLINED)) {
            if (!party.tenant().equals(party.organisation())) {
                BaseUrl address = codeListWriter.address(party.tenant());
                Fetch fetch = databases.inTransaction(party.tenant(), () -> fetch(who, party, ref, address));
                if (fetch instanceof Fetched) {
                    log.record(who, SecurityEvent.Kind.EXPORT, ref + ".csv");
                }
                if (!(fetch instanceof Unknown)) {
                    return fetch;
                }
            }
        }
        return new Unknown();
    }

    private Fetch fetch(SignedInUser who, Party party, BatchRef ref, BaseUrl address) {
        Optional<SupplierCodeBatch> locked = supplierCodeBatchRepository.lock(ref.value());
        if (locked.isEmpty()) {
            return new Unknown();
        }
        SupplierCodeBatch draw = locked.get();
        Optional<CodeAllotment> mine = partAllotmentRepository.ofParty(party.id()).stream()
                .filter(allotment -> allotment.id().equals(draw.allotmentId()))
                .findAny();
        if (mine.isEmpty() || !draw.isPrinted()) {
            return new Unknown();
        }
        if (!supplierAuthorisationChecker.covers(party.id(), mine.get().productId())) {
            return new NotFetched("part.not-authorised-now");
        }
        if (readModelQueries.batch(ref).isEmpty()) {
            return new NotFetched("part.not-yet");
        }
        if (draw.fetched() >= FETCHES_MAX) {
            return new NotFetched("part.fetched-out");
        }
        Optional<String> csv = codeListWriter.write(party, ref, who, address);
        if (csv.isEmpty()) {
            return new Unknown();
        }
        draw.fetchedOnceMore();
        return new Fetched(ref, csv.get());
    }

    private Optional<Party> own(PartyId party) {
        return organisationDirectory.parties(unitOfWork.user().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(found -> found.id().equals(party) && !found.tenant().equals(found.organisation()))
                .findFirst();
    }
}
