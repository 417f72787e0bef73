package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Lets an API key of a brand read the brand's codes in EPCIS. A query then lists codes like an export, so a second administrator approves. */
@ApplicationScoped
public class KeyCodeAccessService implements ApprovalHandler {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ApprovalService approvalService;
    private final SecurityLog log;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final ReaderKeyQueries readerKeyQueries;
    private final CodeReaderRepository codeReaderRepository;

    @Inject
    KeyCodeAccessService(
            UnitOfWork unitOfWork,
            Databases databases,
            ApprovalService approvalService,
            SecurityLog log,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            ReaderKeyQueries readerKeyQueries,
            CodeReaderRepository codeReaderRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.approvalService = approvalService;
        this.log = log;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.readerKeyQueries = readerKeyQueries;
        this.codeReaderRepository = codeReaderRepository;
    }

    /** Returns the id of the request; empty when the brand has no such key. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<String> ask(String keyId) {
        return find(unitOfWork.user().organisation(), keyId)
                .map(key -> unitOfWork.inTransaction(() -> approvalService
                        .askOnce(new ApprovalRequestContent(
                                kind(),
                                key.name(),
                                CanonicalJson.EMPTY
                                        .with("account", key.accountId())
                                        .with("generation", key.generation())
                                        .with("key", key.keyLine())))
                        .id()));
    }

    /** False when the brand has no such key. */
    @Allowed(Role.BRAND_ADMIN)
    public boolean stop(String keyId) {
        Optional<ReaderKeyQueries.ReaderKey> key = find(unitOfWork.user().organisation(), keyId);
        return key.isPresent()
                && unitOfWork.inTransaction(() -> {
                    codeReaderRepository.delete(key.get().keyLine());
                    log.recordInTransaction(
                            unitOfWork.user(),
                            SecurityEvent.Kind.CODE_ACCESS_ENDED,
                            key.get().name());
                    return true;
                });
    }

    /** Whether this key of the signed-in user's organisation gets codes. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public boolean readsCodes(String keyId) {
        return findApproved(unitOfWork.user().organisation(), keyId).isPresent();
    }

    /** Empty once the key has ended, or its holder was disabled, demoted or reset. Call it outside transactions. */
    Optional<ReaderKeyQueries.ReaderKey> findApproved(OrganisationId brand, String keyId) {
        return find(brand, keyId)
                .filter(key -> databases
                        .readOnly(brand, () -> codeReaderRepository.find(key.keyLine()))
                        .filter(accessGrantorValidityQueries::holdsWithValidKey)
                        .isPresent());
    }

    private Optional<ReaderKeyQueries.ReaderKey> find(OrganisationId organisation, String keyId) {
        return keyId.isEmpty()
                ? Optional.empty()
                : databases.inControlTransaction(() -> readerKeyQueries.find(organisation, keyId));
    }

    @Override
    public String kind() {
        return "key.codes";
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        CanonicalJson key = request.content();
        codeReaderRepository.store(
                new AccessGrantor(key.text("account"), Math.toIntExact(key.whole("generation")), key.text("key")));
        log.recordInTransaction(decider, SecurityEvent.Kind.CODE_ACCESS_GIVEN, request.subject());
        return new Executed("key:" + key.text("key"));
    }
}
