package com.jitrace.app.goods.label;

import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.label.LabelLogo;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Reads a brand's logo in the size for labels. Call it outside transactions. */
@ApplicationScoped
class BrandLogoReader {
    private final BrandPresentationService brandPresentationService;
    private final PictureService pictureService;

    @Inject
    BrandLogoReader(BrandPresentationService brandPresentationService, PictureService pictureService) {
        this.brandPresentationService = brandPresentationService;
        this.pictureService = pictureService;
    }

    Optional<LabelLogo> of(OrganisationId brand) {
        return Optional.of(brandPresentationService.look(brand).logo())
                .filter(hash -> !hash.isEmpty())
                .flatMap(hash -> pictureService.small(brand, hash))
                .map(LabelLogo::new);
    }
}
