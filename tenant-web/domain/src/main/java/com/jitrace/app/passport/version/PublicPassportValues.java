package com.jitrace.app.passport.version;

import com.jitrace.app.extension.PackPassportDefinitionCache;
import com.jitrace.app.extension.PassportValues;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.ChainRecordStatusQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives packs the public values of final versions. */
@ApplicationScoped
class PublicPassportValues implements PassportValues {
    private static final QueryCache.Query<Map<String, String>> COMMON = new QueryCache.Query<>(
            values -> 4 * values.toString().length(), "passport_version", ChainRecordStatusQueries.LOTS_TABLE);

    private final PackPassportDefinitionCache packPassportDefinitionCache;
    private final PassportVersionRepository passportVersionRepository;
    private final QueryCache cache;

    @Inject
    PublicPassportValues(
            PackPassportDefinitionCache packPassportDefinitionCache,
            PassportVersionRepository passportVersionRepository,
            QueryCache cache) {
        this.packPassportDefinitionCache = packPassportDefinitionCache;
        this.passportVersionRepository = passportVersionRepository;
        this.cache = cache;
    }

    @Override
    public Map<String, String> common(String pack, ProductId productId, Optional<String> lotId) {
        if (packPassportDefinitionCache.ofPack(pack).isEmpty()) {
            return Map.of();
        }
        List<String> keys =
                Stream.concat(Stream.of(productId.value()), lotId.stream()).toList();
        return cache.get(
                COMMON,
                List.of(pack, keys),
                () -> Map.copyOf(PassportVersion.overlay(ofPack(
                        pack, passportVersionRepository.finalAt(keys, Long.MAX_VALUE, PassportAudience.PUBLIC)))));
    }

    @Override
    public Map<Integer, Map<String, String>> individual(String pack, BatchRef ref, int first, int last) {
        if (packPassportDefinitionCache.ofPack(pack).isEmpty()) {
            return Map.of();
        }
        return passportVersionRepository.ofItems(pack, ref, first, last);
    }

    private static List<PassportVersion> ofPack(String pack, List<PassportVersion> all) {
        return all.stream()
                .filter(version -> version.schema().pack().equals(pack))
                .toList();
    }
}
