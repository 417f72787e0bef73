package com.jitrace.app.supply.part;

import com.jitrace.app.goods.code.Quota;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Says as which part number a manufacturer takes a supplier's goods of another brand. Call it outside transactions. */
@ApplicationScoped
public class ApprovedSources {
    private final Databases databases;
    private final Allotments allotments;
    private final Mandates mandates;
    private final Accounts accounts;
    private final Quota quota;
    private final PartAllotmentRepository partAllotmentRepository;

    @Inject
    ApprovedSources(
            Databases databases,
            Allotments allotments,
            Mandates mandates,
            Accounts accounts,
            Quota quota,
            PartAllotmentRepository partAllotmentRepository) {
        this.databases = databases;
        this.allotments = allotments;
        this.mandates = mandates;
        this.accounts = accounts;
        this.quota = quota;
        this.partAllotmentRepository = partAllotmentRepository;
    }

    public List<String> gtins(Party supplier) {
        return databases.readOnly(supplier.tenant(), () -> partAllotmentRepository.ofParty(supplier.id())).stream()
                .flatMap(one -> one.sources().stream())
                .toList();
    }

    public Optional<Allotment> find(Party supplier, String gtin) {
        return databases.readOnly(supplier.tenant(), () -> allotments.withSource(supplier.id(), gtin));
    }

    /** Why so many of these goods cannot be supplied now. */
    public Optional<Refusal> refusalInOwnTransaction(Party supplier, String gtin, int count) {
        return databases
                .inTransaction(supplier.tenant(), () -> refusal(supplier, gtin, count))
                .or(() -> issuer(supplier, gtin).isPresent()
                        ? Optional.empty()
                        : Optional.of(new Refusal(gtin, "supply.grant-again")));
    }

    /** The administrator in whose name the stand-ins are issued. */
    Optional<SignedIn> issuer(Party supplier, String gtin) {
        return find(supplier, gtin).map(Allotment::grantedBy).flatMap(accounts::byId);
    }

    /** In a transaction on the manufacturer's database. */
    Optional<Refusal> refusal(Party supplier, String gtin, int count) {
        Optional<Allotment> allotment = allotments.withSource(supplier.id(), gtin);
        if (allotment.isEmpty()) {
            return Optional.of(new Refusal(gtin, "supply.not-approved"));
        } else if (!mandates.covers(supplier.id(), allotment.get().productId())) {
            return Optional.of(new Refusal(gtin, "part.not-authorised-now"));
        }
        long left = allotment.get().granted() - allotments.drawn(allotment.get());
        if (count > left) {
            return Optional.of(new Refusal(gtin, "supply.over-grant").withArguments(Math.max(0, left)));
        }
        return count > quota.left() ? Optional.of(new Refusal(gtin, "serials.brand-licence")) : Optional.empty();
    }
}
