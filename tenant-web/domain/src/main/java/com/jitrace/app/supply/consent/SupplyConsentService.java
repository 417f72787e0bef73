package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.consent.SupplyConsent.SupplyConsentState;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lets a maker's administrators list, allow, end and void the supplies of its goods. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class SupplyConsentService {
    /** The field of a request's content that has the consent's id. */
    static final String CONSENT = "consent";

    /** @param approval the id of a request about it that waits for a second administrator */
    public record ListedConsent(
            SupplyConsent consent, SupplyConsentNames names, Optional<String> approval, boolean awaitsVoiding) {}

    public sealed interface Outcome permits Asked, NotAsked, Unknown {}

    /** A second administrator must approve this request. */
    public record Asked(String approval) implements Outcome {}

    /** @param code key of the text that says why */
    public record NotAsked(String code) implements Outcome {}

    public record Unknown() implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final SupplyConsentRepository consents;
    private final SupplyNameService names;
    private final SupplyConsentDecisionService supplyConsentDecisionService;
    private final ApprovalService approvalService;

    @Inject
    SupplyConsentService(
            UnitOfWork unitOfWork,
            SupplyConsentRepository consents,
            SupplyNameService names,
            SupplyConsentDecisionService supplyConsentDecisionService,
            ApprovalService approvalService) {
        this.unitOfWork = unitOfWork;
        this.consents = consents;
        this.names = names;
        this.supplyConsentDecisionService = supplyConsentDecisionService;
        this.approvalService = approvalService;
    }

    /** The last changed comes first. */
    public List<ListedConsent> list(int offset, int rowsMax) {
        return unitOfWork.readOnly(consents::newestFirst).stream()
                .skip(offset)
                .limit(rowsMax)
                .map(this::listed)
                .toList();
    }

    /** Those that are requested or unconfirmed. */
    public long countUndecided() {
        return unitOfWork.readOnly(
                () -> consents.count(List.of(SupplyConsentState.REQUESTED, SupplyConsentState.UNCONFIRMED)));
    }

    public Outcome askToAllow(String id) {
        return ask(
                id,
                SupplyGrantApproval.KIND,
                consent -> consent.getState() != SupplyConsentState.ALLOWED,
                "supply.allowed-already");
    }

    public Outcome askToVoid(String id) {
        return ask(id, SupplyVoidingApproval.KIND, SupplyConsent::isSupplied, "supply.nothing-to-void");
    }

    /** Declines a request, or stops further supplies. One administrator is enough, because it gives nothing away. False for an unknown id. */
    public boolean end(String id) {
        Optional<ListedConsent> found = find(id);
        found.ifPresent(one -> unitOfWork.inTransaction(() -> {
            supplyConsentDecisionService.end(id, one.names().summary(), one.awaitsVoiding());
            return true;
        }));
        return found.isPresent();
    }

    private Outcome ask(String id, String kind, Predicate<SupplyConsent> possible, String otherwise) {
        return find(id).map(found -> possible.test(found.consent()) ? ask(found, kind) : new NotAsked(otherwise))
                .orElseGet(Unknown::new);
    }

    private Outcome ask(ListedConsent found, String kind) {
        String id = found.consent().getId();
        ApprovalRequestContent question =
                new ApprovalRequestContent(kind, found.names().summary(), CanonicalJson.EMPTY.with(CONSENT, id));
        return new Asked(waitingRequest(found.consent())
                .filter(request -> request.kind().equals(kind))
                .orElseGet(() -> unitOfWork.inTransaction(() -> {
                    SupplyConsent consent = consents.lock(id).orElseThrow();
                    ApprovalRequest request = approvalService.ask(question);
                    consent.await(request.id());
                    return request;
                }))
                .id());
    }

    private Optional<ListedConsent> find(String id) {
        return id.matches("[0-9a-f]{32}")
                ? unitOfWork.readOnly(() -> consents.find(id)).map(this::listed)
                : Optional.empty();
    }

    private ListedConsent listed(SupplyConsent consent) {
        Optional<ApprovalRequest> waiting = waitingRequest(consent);
        return new ListedConsent(
                consent,
                names.of(unitOfWork.user().organisation(), consent.getParty(), consent.getProductId()),
                waiting.map(ApprovalRequest::id),
                waiting.filter(request -> request.kind().equals(SupplyVoidingApproval.KIND))
                        .isPresent());
    }

    private Optional<ApprovalRequest> waitingRequest(SupplyConsent consent) {
        return approvalService.find(consent.getApproval()).filter(ApprovalRequest::isWaiting);
    }
}
