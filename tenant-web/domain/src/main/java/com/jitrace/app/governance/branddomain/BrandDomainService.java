package com.jitrace.app.governance.branddomain;

import com.jitrace.app.governance.branddomain.BrandDomain.DomainState;
import com.jitrace.app.governance.customer.BrandContractNewsEvent;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.domainvalidation.DomainName;
import com.jitrace.app.organisation.domainvalidation.DomainTokenLookup;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lets a brand add a domain, validate it and choose it for its labels. Each change returns its faults. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class BrandDomainService {
    static final int DOMAINS_MAX = 5;

    /** Keeps the QR code small enough for the labels. */
    static final int NAME_CHARACTERS_MAX = 60;

    /** A search waits for other people's servers. */
    private static final MemoryWorkSlots SEARCHES = new MemoryWorkSlots("searches for tokens of domains", 2, 1_000);

    private static final List<FieldFault> UNKNOWN = List.of(FieldFault.of("", "domain.unknown"));

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final DomainTokenLookup tokens;
    private final ServedDomainCache servedDomainCache;
    private final SecurityLog log;
    private final EventPublisher eventPublisher;
    private final BrandDomainRepository brandDomainRepository;
    private final SuspensionQueries suspensionQueries;

    @Inject
    BrandDomainService(
            UnitOfWork unitOfWork,
            Databases databases,
            DomainTokenLookup tokens,
            ServedDomainCache servedDomainCache,
            SecurityLog log,
            EventPublisher eventPublisher,
            BrandDomainRepository brandDomainRepository,
            SuspensionQueries suspensionQueries) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.tokens = tokens;
        this.servedDomainCache = servedDomainCache;
        this.log = log;
        this.eventPublisher = eventPublisher;
        this.brandDomainRepository = brandDomainRepository;
        this.suspensionQueries = suspensionQueries;
    }

    public List<BrandDomain> all() {
        return databases.inControlTransaction(() -> brandDomainRepository.ofBrand(brand()));
    }

    /** A name that the brand has keeps its token. */
    public List<FieldFault> add(String typed) {
        String name = DomainName.hostIn(typed);
        if (name.length() > NAME_CHARACTERS_MAX || !DomainName.isValid(name) || servedDomainCache.isOfPlatform(name)) {
            return List.of(FieldFault.of("name", "domain.name-bad", NAME_CHARACTERS_MAX));
        }
        if (unitOfWork.inTransaction(suspensionQueries::isInForce)) {
            return List.of(FieldFault.of("", BrandSuspension.REFUSAL));
        }
        return databases.inControlTransaction(() -> {
            List<BrandDomain> all = brandDomainRepository.lockOfBrand(brand());
            if (BrandDomain.named(all, name).isEmpty()) {
                if (all.size() >= DOMAINS_MAX) {
                    return List.of(FieldFault.of("", "domain.too-many", DOMAINS_MAX));
                }
                brandDomainRepository.add(new BrandDomain(brand(), name, "jitrace-proof=" + unitOfWork.newId()));
            }
            return List.of();
        });
    }

    /** Looks for the token. A validated name stays validated. */
    public List<FieldFault> validate(String name) {
        Optional<BrandDomain> found = BrandDomain.named(all(), name);
        if (found.isEmpty() || found.get().getState() != DomainState.ADDED) {
            return found.isEmpty() ? UNKNOWN : List.of();
        }
        BrandDomain domain = found.get();
        if (SEARCHES.work(() -> tokens.look(domain.getName(), domain.getToken()))
                .isEmpty()) {
            return List.of(FieldFault.of("", "domain.no-token", domain.getName()));
        }
        List<FieldFault> faults = change(SecurityEvent.Kind.DOMAIN_VALIDATED, domain.getName(), all -> {
            Optional<BrandDomain> current = BrandDomain.named(all, name)
                    .filter(one -> one.getToken().equals(domain.getToken()) && one.getState() == DomainState.ADDED);
            if (current.isEmpty()) {
                return UNKNOWN;
            }
            if (brandDomainRepository.isValidated(domain.getName())) {
                return List.of(FieldFault.of("", "domain.taken"));
            }
            current.get().validate();
            return List.of();
        });
        if (faults.isEmpty()) {
            publish(BrandContractNewsEvent.toOperators(domain.getToken(), "domain.validated", domain.getName()));
        }
        return faults;
    }

    /** Chooses the name on new labels; "" for the platform's. */
    public List<FieldFault> choose(String name) {
        RequestOrigin.requireRecentFactor();
        List<FieldFault> faults = change(SecurityEvent.Kind.DOMAIN_CHOSEN, name, all -> {
            Optional<BrandDomain> chosen = BrandDomain.named(all, name);
            if (!name.isEmpty() && chosen.filter(BrandDomain::isReached).isEmpty()) {
                return chosen.isEmpty() ? UNKNOWN : List.of(FieldFault.of("", "domain.not-reached"));
            }
            all.forEach(BrandDomain::takeOffLabels);
            chosen.ifPresent(BrandDomain::putOnLabels);
            return List.of();
        });
        if (faults.isEmpty() && !name.isEmpty()) {
            publish(new BrandContractNewsEvent(unitOfWork.newId(), "security.domain", name, "domain", false));
        }
        return faults;
    }

    /** Removes a name that no label can carry. */
    public List<FieldFault> remove(String name) {
        return change(SecurityEvent.Kind.DOMAIN_REMOVED, name, all -> {
            Optional<BrandDomain> domain = BrandDomain.named(all, name);
            if (domain.isEmpty() || domain.get().mayBePrinted()) {
                return domain.isEmpty() ? UNKNOWN : List.of(FieldFault.of("", "domain.printed"));
            }
            brandDomainRepository.delete(domain.get());
            return List.of();
        });
    }

    private List<FieldFault> change(
            SecurityEvent.Kind kind, String name, Function<List<BrandDomain>, List<FieldFault>> work) {
        List<FieldFault> faults =
                databases.inControlTransaction(() -> work.apply(brandDomainRepository.lockOfBrand(brand())));
        if (faults.isEmpty()) {
            servedDomainCache.refresh();
            log.record(unitOfWork.user(), kind, name);
        }
        return faults;
    }

    private void publish(BrandContractNewsEvent news) {
        unitOfWork.inTransaction(() -> {
            eventPublisher.publish(news);
            return true;
        });
    }

    private String brand() {
        return unitOfWork.user().organisationId();
    }
}
