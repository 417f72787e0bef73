package com.jitrace.app.sync.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import java.util.List;
import org.hibernate.Session;
import org.junit.jupiter.api.Test;

class LicenceAndAuthorisationCacheTest {
    private static final OrganisationId ONE = new OrganisationId("1".repeat(32));
    private static final OrganisationId OTHER = new OrganisationId("2".repeat(32));
    private static final String BRAND = "b".repeat(32);

    /** A database with one licence, whose number of codes the test sets. */
    private static final class Told extends ReadModelQueries {
        private long granted = 100;

        Told() {
            super(
                    bean(Session.class),
                    bean(OrganisationKeyRepository.class),
                    bean(ItemEventRepository.class),
                    bean(ItemRunRepository.class),
                    bean(UnitRepository.class),
                    bean(ItemRunTableRepository.class));
        }

        private static <T> T bean(Class<T> type) {
            return TestApplication.running().the(type);
        }

        @Override
        public List<CertifiedLicence> licences() {
            return List.of(new CertifiedLicence("a".repeat(32), new PartyId(BRAND), granted, 1_000));
        }

        @Override
        public List<CertifiedAuthorisation> authorisationsForOwnGoods() {
            return List.of();
        }
    }

    private final Told model = new Told();
    private final LicenceAndAuthorisationCache licenceAndAuthorisationCache = new LicenceAndAuthorisationCache(model);

    private long granted(OrganisationId organisation, ReadModelCursor cursor) {
        return licenceAndAuthorisationCache
                .at(organisation, cursor)
                .licences()
                .get(0)
                .granted();
    }

    @Test
    void whatWasReadHoldsUntilABlockChangesRights() {
        ReadModelCursor cursor = new ReadModelCursor();
        cursor.moveTo(1, 10);
        assertThat(granted(ONE, cursor)).isEqualTo(100);
        model.granted = 200;
        assertThat(granted(ONE, cursor)).as("at the same height").isEqualTo(100);
        cursor.moveTo(2, 20);
        assertThat(granted(ONE, cursor)).as("after a block with goods only").isEqualTo(100);
        cursor.moveTo(3, 30);
        cursor.rightsChanged();
        assertThat(granted(ONE, cursor)).isEqualTo(200);
    }

    @Test
    void oneOrganisationIsToldNothingOfAnother() {
        ReadModelCursor cursor = new ReadModelCursor();
        cursor.moveTo(1, 10);
        assertThat(granted(ONE, cursor)).isEqualTo(100);
        model.granted = 7;
        assertThat(granted(OTHER, cursor)).isEqualTo(7);
    }
}
