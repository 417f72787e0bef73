package com.jitrace.app.extension;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PassportType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Asks each pack once for its passport; one that fails is asked again the next time. */
@ApplicationScoped
public class PackPassportDefinitionCache {
    private static final Duration DECLARED_WITHIN = Duration.ofSeconds(2);

    private final InstalledPackRegistry installedPackRegistry;
    private final EnabledPackCache enabledPackCache;
    private final Duration limit;
    private final Map<String, Optional<PassportType>> answers = new ConcurrentHashMap<>();

    @Inject
    PackPassportDefinitionCache(InstalledPackRegistry installedPackRegistry, EnabledPackCache enabledPackCache) {
        this(installedPackRegistry, enabledPackCache, DECLARED_WITHIN);
    }

    PackPassportDefinitionCache(
            InstalledPackRegistry installedPackRegistry, EnabledPackCache enabledPackCache, Duration limit) {
        this.limit = limit;
        this.installedPackRegistry = installedPackRegistry;
        this.enabledPackCache = enabledPackCache;
    }

    public Optional<DeclaredPassport> ofPack(String id) {
        return installedPackRegistry.find(id).flatMap(this::declaredBy);
    }

    /** Those of the packs that the brand has switched on. Call it outside a transaction. */
    public List<DeclaredPassport> ofBrand(OrganisationId brand) {
        return enabledPackCache.of(brand).enabled().stream()
                .flatMap(one -> declaredBy(one.pack()).stream())
                .toList();
    }

    private Optional<DeclaredPassport> declaredBy(PackDescription pack) {
        if (!answers.containsKey(pack.id())) {
            installedPackRegistry
                    .call(pack, "passport", limit, IndustryPack::passport)
                    .ifPresent(answer -> answers.put(pack.id(), answer));
        }
        return answers.getOrDefault(pack.id(), Optional.empty()).map(type -> new DeclaredPassport(pack, type));
    }
}
