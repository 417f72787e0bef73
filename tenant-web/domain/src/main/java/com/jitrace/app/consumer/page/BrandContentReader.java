package com.jitrace.app.consumer.page;

import com.jitrace.app.consumer.campaign.VoucherOfferService;
import com.jitrace.app.consumer.verification.AuthorisedShopFinder;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.code.HiddenCodeRangeRepository;
import com.jitrace.app.goods.transport.EndedTransportQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Reads what a brand's database adds to the page of a verdict. */
@ApplicationScoped
public class BrandContentReader {
    private final BrandPresentationService brandPresentationService;
    private final AuthorisedShopFinder authorisedShopFinder;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;
    private final VoucherOfferService vouchers;
    private final EndedTransportQueries transports;
    private final Databases databases;

    @Inject
    BrandContentReader(
            BrandPresentationService brandPresentationService,
            AuthorisedShopFinder authorisedShopFinder,
            HiddenCodeRangeRepository hiddenCodeRangeRepository,
            VoucherOfferService vouchers,
            EndedTransportQueries transports,
            Databases databases) {
        this.brandPresentationService = brandPresentationService;
        this.authorisedShopFinder = authorisedShopFinder;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
        this.vouchers = vouchers;
        this.transports = transports;
        this.databases = databases;
    }

    public BrandContent of(Verdict verdict, Texts reader) {
        return verdict.item()
                .map(item -> new BrandContent(
                        brandPresentationService.look(item.brand()),
                        brandPresentationService.read(item.brand(), reader),
                        authorisedShopFinder.near(verdict),
                        databases.readOnly(
                                item.brand(), () -> hiddenCodeRangeRepository.include(item.ref(), item.index())),
                        vouchers.offer(verdict)))
                .orElse(BrandContent.NONE);
    }

    /** A transport ends at its dealer, so it is hidden with the territory. */
    public Optional<EndedTransportQueries.LastPosition> lastPosition(Verdict verdict) {
        return verdict.item()
                .filter(item -> !verdict.comparison().territoryHidden())
                .flatMap(item -> databases.readOnly(
                        item.brand(),
                        () -> transports.lastPosition(
                                item.ref(),
                                item.index(),
                                verdict.shipments(),
                                verdict.record().checkedAt())));
    }
}
