package com.jitrace.app.sync.readmodel;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Caches the licences and authorisations of the most active organisations. A cached value is valid until the cursor says that a block has changed them.
 */
@ApplicationScoped
public class LicenceAndAuthorisationCache {
    private static final int ORGANISATIONS_MAX = 1_000;

    /**
     * The rights in an organisation's database at one height; the entities are detached.
     *
     * @param height of the last block that changed them
     */
    public record Rights(long height, List<CertifiedLicence> licences, AuthorisationIndex authorisations) {
        public Rights {
            licences = List.copyOf(licences);
        }
    }

    private final ReadModelQueries readModelQueries;
    private final Cache<OrganisationId, Rights> known =
            Caffeine.newBuilder().maximumSize(ORGANISATIONS_MAX).build();

    @Inject
    LicenceAndAuthorisationCache(ReadModelQueries readModelQueries) {
        this.readModelQueries = readModelQueries;
    }

    /**
     * The rights at the cursor's height; call it in a transaction on the organisation's database.
     *
     * @param cursor as this transaction reads it
     */
    public Rights at(OrganisationId organisation, ReadModelCursor cursor) {
        Rights last = known.getIfPresent(organisation);
        if (last != null && last.height() == cursor.rightsHeight()) {
            return last;
        }
        Rights read = new Rights(
                cursor.rightsHeight(),
                readModelQueries.licences(),
                new AuthorisationIndex(readModelQueries.authorisationsForOwnGoods()));
        known.put(organisation, read);
        return read;
    }
}
