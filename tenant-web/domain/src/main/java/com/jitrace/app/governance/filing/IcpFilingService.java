package com.jitrace.app.governance.filing;

import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Lets operators change what the platform's domain shows, and a brand's administrator what each of its validated domains shows. Anybody may read
 * it. Each change returns its faults.
 */
@ApplicationScoped
public class IcpFilingService {
    /** Stands for the platform's domain, whose name is a setting. */
    public static final String PLATFORM = "";

    static final int FILES_MAX = 20;

    private static final List<FieldFault> NOT_OWN = List.of(FieldFault.of("", "filing.not-own"));

    private final IcpFilingCache icpFilingCache;
    private final ServedDomainCache servedDomainCache;
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecurityLog log;
    private final IcpFilingRepository icpFilingRepository;

    @Inject
    IcpFilingService(
            IcpFilingCache icpFilingCache,
            ServedDomainCache servedDomainCache,
            UnitOfWork unitOfWork,
            Databases databases,
            SecurityLog log,
            IcpFilingRepository icpFilingRepository) {
        this.icpFilingCache = icpFilingCache;
        this.servedDomainCache = servedDomainCache;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.log = log;
        this.icpFilingRepository = icpFilingRepository;
    }

    public List<DomainIcpFiling.FooterLine> footer(String domain) {
        return icpFilingCache
                .filing(domain)
                .withBlockchainOf(icpFilingCache.filing(PLATFORM))
                .lines();
    }

    public Optional<DomainVerificationFile> file(String domain, String name) {
        return icpFilingCache.files(domain).stream()
                .filter(file -> file.name().equals(name))
                .findFirst();
    }

    /** What a domain shows. */
    public record DomainEntries(DomainIcpFiling filing, List<DomainVerificationFile> files) {}

    /** As stored now, for editing; empty if the user may not change this domain. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    public Optional<DomainEntries> entries(String domain) {
        if (!isOwn(domain)) {
            return Optional.empty();
        }
        icpFilingCache.refresh();
        return Optional.of(new DomainEntries(icpFilingCache.filing(domain), icpFilingCache.files(domain)));
    }

    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    public List<FieldFault> save(String domain, DomainIcpFiling filing) {
        return change(domain, "footer", filing.faults(), () -> icpFilingRepository.save(domain, filing));
    }

    /** Replaces a file of the same name. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    public List<FieldFault> addFile(String domain, DomainVerificationFile file) {
        icpFilingCache.refresh();
        boolean full = icpFilingCache.files(domain).size() >= FILES_MAX
                && file(domain, file.name()).isEmpty();
        return change(
                domain,
                "+" + file.name(),
                full ? List.of(FieldFault.of("", "filing.too-many-files", FILES_MAX)) : file.faults(),
                () -> icpFilingRepository.save(domain, file));
    }

    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    public List<FieldFault> removeFile(String domain, String name) {
        icpFilingCache.refresh();
        return change(
                domain,
                "-" + name,
                file(domain, name).isPresent() ? List.of() : List.of(FieldFault.of("", "filing.no-such-file")),
                () -> icpFilingRepository.deleteFile(domain, name));
    }

    private List<FieldFault> change(String domain, String what, List<FieldFault> faults, Runnable store) {
        if (!isOwn(domain)) {
            return NOT_OWN;
        }
        if (faults.isEmpty()) {
            RequestOrigin.requireRecentFactor();
            databases.inControlTransaction(() -> {
                store.run();
                return true;
            });
            icpFilingCache.refresh();
            log.record(unitOfWork.user(), SecurityEvent.Kind.LEGAL_PAGE, (domain + " " + what).strip());
        }
        return faults;
    }

    private boolean isOwn(String domain) {
        SignedInUser who = unitOfWork.user();
        return domain.equals(PLATFORM)
                ? who.has(Role.OPERATOR)
                : servedDomainCache
                        .find(domain)
                        .filter(served ->
                                served.name().equals(domain) && served.brand().equals(who.organisation()))
                        .isPresent();
    }
}
