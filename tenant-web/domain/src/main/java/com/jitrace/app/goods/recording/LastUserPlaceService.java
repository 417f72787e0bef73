package com.jitrace.app.goods.recording;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Knows where the signed-in person works or last recorded goods, so that forms can begin with it. */
@ApplicationScoped
public class LastUserPlaceService {
    private final Databases databases;
    private final CurrentUser user;

    private final SiteFinder siteFinder;
    private final LastUserPlaceRepository lastUserPlaceRepository;

    @Inject
    LastUserPlaceService(
            Databases databases,
            CurrentUser user,
            SiteFinder siteFinder,
            LastUserPlaceRepository lastUserPlaceRepository) {
        this.siteFinder = siteFinder;
        this.databases = databases;
        this.user = user;
        this.lastUserPlaceRepository = lastUserPlaceRepository;
    }

    /** The place of the site at which the person works. */
    public Optional<PlaceInput> ofOwnSite() {
        return siteFinder.of(user.required()).map(this::place);
    }

    /** The place of one of the organisation's open sites, by its id or GLN. */
    public Optional<PlaceInput> ofSite(String named) {
        return siteFinder.open(user.required().organisation(), named).map(this::place);
    }

    /** Sites with the same GLN are one place: the organisation's own entry goes first, and else each brand's counts for its goods. */
    public PlaceInput place(Site listed) {
        OrganisationId self = user.required().organisation();
        String named = listed.gln().isEmpty() ? listed.id() : listed.gln();
        Site site = listed.editable()
                ? listed
                : siteFinder.open(self, named).filter(Site::editable).orElse(listed);
        Map<OrganisationId, PlaceInput> byBrand = new HashMap<>();
        if (!site.editable()) {
            siteFinder.byBrand(self, named).forEach((brand, its) -> byBrand.put(brand, PlaceInput.of(its)));
        }
        return new PlaceInput(site.region(), site.city(), byBrand);
    }

    /** The same as {@link #ofOwnSite}, for work that does not know its goods yet. */
    public Optional<PlaceInput> ofOwnSiteForAnyBrand() {
        return ofOwnSite().filter(PlaceInput::countsForAnyBrand);
    }

    /** The place of the person's site; without one, the place that was kept. */
    public Optional<PlaceInput> last() {
        return ofOwnSiteForAnyBrand().or(this::kept);
    }

    private Optional<PlaceInput> kept() {
        SignedInUser who = user.required();
        return databases.inTransaction(who.organisation(), () -> lastUserPlaceRepository.find(who.accountId()));
    }

    public void keep(PlaceInput place) {
        SignedInUser who = user.required();
        databases.inTransaction(who.organisation(), () -> {
            lastUserPlaceRepository.store(who.accountId(), place);
            return true;
        });
    }
}
