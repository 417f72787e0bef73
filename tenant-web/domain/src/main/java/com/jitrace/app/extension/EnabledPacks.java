package com.jitrace.app.extension;

import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds and caches what each brand has switched on. */
@ApplicationScoped
public class EnabledPacks {
    /** Of a field or rule, with its texts in all languages. */
    private static final int BYTES_PER_PART = 3_000;

    private static final QueryCache.Query<BrandPacks> CHOSEN = new QueryCache.Query<>(
            packs -> BYTES_PER_PART
                    * (packs.own().file().allFields().size()
                            + packs.own().file().rules().size()),
            "pack_choice",
            RuleSetRepository.TABLE);

    private final InstalledPacks installed;
    private final Databases databases;
    private final QueryCache cache;
    private final RuleSetRepository ruleSets;

    @Inject
    EnabledPacks(InstalledPacks installed, Databases databases, QueryCache cache, RuleSetRepository ruleSets) {
        this.ruleSets = ruleSets;
        this.installed = installed;
        this.databases = databases;
        this.cache = cache;
    }

    /** Call it outside a transaction. */
    public BrandPacks of(OrganisationId brand) {
        return databases.read(brand, this::of);
    }

    /** @param session of the brand's database */
    public BrandPacks of(Session session) {
        return cache.get(
                session,
                CHOSEN,
                List.of(),
                () -> new BrandPacks(
                        installed.all(),
                        PackChoice.all(session),
                        ruleSets.inForce().map(OwnRules::of).orElse(OwnRules.NONE)));
    }

    /** The own rules that judge the entry at this place in the log. */
    public OwnRules ownAt(Session session, long leafIndex) {
        OwnRules present = of(session).own();
        return present.leafIndex() < leafIndex
                ? present
                : ruleSets.inForceAt(leafIndex).map(OwnRules::of).orElse(OwnRules.NONE);
    }
}
