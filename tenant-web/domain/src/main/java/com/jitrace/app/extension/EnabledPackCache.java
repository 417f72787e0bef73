package com.jitrace.app.extension;

import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Finds and caches what each brand has switched on. */
@ApplicationScoped
public class EnabledPackCache {
    /** Of a field or rule, with its texts in all languages. */
    private static final int BYTES_PER_PART = 3_000;

    private static final QueryCache.Query<BrandPacks> CHOSEN = new QueryCache.Query<>(
            packs -> BYTES_PER_PART
                    * (packs.own().file().allFields().size()
                            + packs.own().file().rules().size()),
            "pack_choice",
            RuleSetRepository.TABLE);

    private final InstalledPackRegistry installedPackRegistry;
    private final Databases databases;
    private final QueryCache cache;
    private final RuleSetRepository ruleSets;
    private final BrandPackSettingsRepository brandPackSettingsRepository;

    @Inject
    EnabledPackCache(
            InstalledPackRegistry installedPackRegistry,
            Databases databases,
            QueryCache cache,
            RuleSetRepository ruleSets,
            BrandPackSettingsRepository brandPackSettingsRepository) {
        this.ruleSets = ruleSets;
        this.installedPackRegistry = installedPackRegistry;
        this.databases = databases;
        this.cache = cache;
        this.brandPackSettingsRepository = brandPackSettingsRepository;
    }

    /** Call it outside a transaction. */
    public BrandPacks of(OrganisationId brand) {
        return databases.readOnly(brand, this::of);
    }

    /** Those of the brand whose database is open. */
    public BrandPacks of() {
        return cache.get(
                CHOSEN,
                List.of(),
                () -> new BrandPacks(
                        installedPackRegistry.all(),
                        brandPackSettingsRepository.all(),
                        ruleSets.inForce().map(BrandOwnRulePack::of).orElse(BrandOwnRulePack.NONE)));
    }

    /** The own rules that judge the entry at this place in the log. */
    public BrandOwnRulePack ownAt(long leafIndex) {
        BrandOwnRulePack present = of().own();
        return present.leafIndex() < leafIndex
                ? present
                : ruleSets.inForceAt(leafIndex).map(BrandOwnRulePack::of).orElse(BrandOwnRulePack.NONE);
    }
}
