package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.CodeQuotaCalculator;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Says as which part number a manufacturer takes a supplier's goods of another brand. Call it outside transactions. */
@ApplicationScoped
public class ApprovedSourceChecker {
    private final Databases databases;
    private final AllotmentLookup allotmentLookup;
    private final SupplierAuthorisationChecker supplierAuthorisationChecker;
    private final AccountService accountService;
    private final CodeQuotaCalculator codeQuotaCalculator;
    private final PartAllotmentRepository partAllotmentRepository;

    @Inject
    ApprovedSourceChecker(
            Databases databases,
            AllotmentLookup allotmentLookup,
            SupplierAuthorisationChecker supplierAuthorisationChecker,
            AccountService accountService,
            CodeQuotaCalculator codeQuotaCalculator,
            PartAllotmentRepository partAllotmentRepository) {
        this.databases = databases;
        this.allotmentLookup = allotmentLookup;
        this.supplierAuthorisationChecker = supplierAuthorisationChecker;
        this.accountService = accountService;
        this.codeQuotaCalculator = codeQuotaCalculator;
        this.partAllotmentRepository = partAllotmentRepository;
    }

    public List<String> gtins(Party supplier) {
        return databases.readOnly(supplier.tenant(), () -> partAllotmentRepository.ofParty(supplier.id())).stream()
                .flatMap(one -> one.sources().stream())
                .toList();
    }

    public Optional<CodeAllotment> find(Party supplier, String gtin) {
        return databases.readOnly(supplier.tenant(), () -> allotmentLookup.withSource(supplier.id(), gtin));
    }

    /** Why so many of these goods cannot be supplied now. */
    public Optional<MovementRefusal> refusalInOwnTransaction(Party supplier, String gtin, int count) {
        return databases
                .inTransaction(supplier.tenant(), () -> refusal(supplier, gtin, count))
                .or(() -> issuer(supplier, gtin).isPresent()
                        ? Optional.empty()
                        : Optional.of(new MovementRefusal(gtin, "supply.grant-again")));
    }

    /** The administrator in whose name the stand-ins are issued. */
    Optional<SignedInUser> issuer(Party supplier, String gtin) {
        return find(supplier, gtin).map(CodeAllotment::grantedBy).flatMap(accountService::byId);
    }

    /** In a transaction on the manufacturer's database. */
    Optional<MovementRefusal> refusal(Party supplier, String gtin, int count) {
        Optional<CodeAllotment> allotment = allotmentLookup.withSource(supplier.id(), gtin);
        if (allotment.isEmpty()) {
            return Optional.of(new MovementRefusal(gtin, "supply.not-approved"));
        } else if (!supplierAuthorisationChecker.covers(
                supplier.id(), allotment.get().productId())) {
            return Optional.of(new MovementRefusal(gtin, "part.not-authorised-now"));
        }
        long left = allotment.get().granted() - allotmentLookup.drawn(allotment.get());
        if (count > left) {
            return Optional.of(new MovementRefusal(gtin, "supply.over-grant").withArguments(Math.max(0, left)));
        }
        return count > codeQuotaCalculator.left()
                ? Optional.of(new MovementRefusal(gtin, "serials.brand-licence"))
                : Optional.empty();
    }
}
