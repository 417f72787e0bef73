package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.registration.SupplierSheetAllotmentFinder;
import com.jitrace.app.supply.registration.SupplierSheetTarget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives out and opens the links with which a supplier without an account sends sheets for one order. A link ends with its order, with the
 * supplier's authorisation, and with the right of the person who made it.
 */
@ApplicationScoped
public class SupplierUploadLinkService {
    public static final String PATH = "/supplier-sheet/";

    static final Duration VALID_MAX = Duration.ofDays(180);

    /** Each may put files into the manufacturer's storage. */
    static final int UPLOADS_MAX = 50;

    /** The manufacturer's party, and the secret. */
    private static final Pattern TOKEN = Pattern.compile("([0-9a-f]{32})[\\w-]{43}");

    /** @param path is not stored, so it can be shown only now */
    public record NewLink(SecretText path, long expires) {}

    /** What the holder of a link may know. */
    public record OpenLink(String tokenHash, String customer, PartOrder order, SupplierSheetTarget target) {}

    private final UnitOfWork unitOfWork;
    private final SupplierUploadLinkRepository supplierUploadLinkRepository;
    private final PartOrderService partOrderService;
    private final SupplierSheetAllotmentFinder supplierSheetAllotmentFinder;
    private final PartOrderLinkUserContext partOrderLinkUserContext;
    private final RandomGenerator random;

    @Inject
    SupplierUploadLinkService(
            UnitOfWork unitOfWork,
            SupplierUploadLinkRepository supplierUploadLinkRepository,
            PartOrderService partOrderService,
            SupplierSheetAllotmentFinder supplierSheetAllotmentFinder,
            PartOrderLinkUserContext partOrderLinkUserContext,
            RandomGenerator random) {
        this.unitOfWork = unitOfWork;
        this.supplierUploadLinkRepository = supplierUploadLinkRepository;
        this.partOrderService = partOrderService;
        this.supplierSheetAllotmentFinder = supplierSheetAllotmentFinder;
        this.partOrderLinkUserContext = partOrderLinkUserContext;
        this.random = random;
    }

    /** Ends the order's earlier link. Empty unless the order is open and its supplier authorised. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Optional<NewLink> create(PartOrder.Key key) {
        return partOrderService
                .findOpen(key)
                .filter(order -> supplierSheetAllotmentFinder
                        .find(key.party(), key.product())
                        .isPresent())
                .map(order -> {
                    String token = partOrderLinkUserContext.brandParty() + SecretTokens.random(random);
                    long until = unitOfWork.now() + VALID_MAX.toMillis();
                    AccessGrantor grantor = partOrderLinkUserContext.grantor();
                    return unitOfWork.inTransaction(() -> {
                        supplierUploadLinkRepository.replace(order.key(), SecretTokens.sha256(token), until, grantor);
                        return new NewLink(new SecretText(PATH + token), until);
                    });
                });
    }

    /** Empty for a link that is unknown or has ended. Otherwise the rest of this request works for the link's manufacturer. */
    public Optional<OpenLink> open(String token) {
        Matcher parts = TOKEN.matcher(token);
        String hash = SecretTokens.sha256(token);
        return (parts.matches() ? partOrderLinkUserContext.brand(parts.group(1)) : Optional.<Organisation>empty())
                .flatMap(brand -> unitOfWork
                        .readDatabaseOf(
                                brand.id(),
                                () -> supplierUploadLinkRepository.find(hash, unitOfWork.now(), UPLOADS_MAX))
                        .filter(link -> partOrderLinkUserContext.mayStillMakeLinks(link.grantor()))
                        .flatMap(link -> {
                            partOrderLinkUserContext.actFor(brand, link.accountId());
                            return partOrderService
                                    .findOpen(link.key())
                                    .flatMap(order -> supplierSheetAllotmentFinder
                                            .find(link.partyId(), link.productId())
                                            .map(target -> new OpenLink(hash, brand.name(), order, target)));
                        }));
    }

    /** False if the link has had all its uploads. */
    boolean countUpload(OpenLink link) {
        return unitOfWork.inTransaction(() -> supplierUploadLinkRepository.countUpload(link.tokenHash(), UPLOADS_MAX));
    }
}
