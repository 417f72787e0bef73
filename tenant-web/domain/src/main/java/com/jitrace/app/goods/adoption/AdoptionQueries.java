package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.serial.Adoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
public class AdoptionQueries {

    private final Session session;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    AdoptionQueries(Session session, SerialAdoptionRepository serialAdoptionRepository) {
        this.session = session;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /**
     * Any adoption of serials like this one, a guessable one if there is one.
     *
     * @param gtin "" for those that stand alone
     */
    public Optional<Adoption> weakestOf(String gtin) {
        return serialAdoptionRepository
                .where(Sql.of(
                        "state = 'SENT' AND ? ORDER BY guessable DESC LIMIT 1",
                        gtin.isEmpty() ? Sql.of("NOT with_gtin") : Sql.of("with_gtin AND gtin = ?", gtin)))
                .stream()
                .findFirst();
    }

    /** The batches that have serials. */
    public Set<String> batches() {
        return serialAdoptionRepository.where(Sql.of("state = 'SENT'")).stream()
                .map(Adoption::ref)
                .collect(Collectors.toSet());
    }

    /** Those of the products that have serials beside their GTIN. */
    public List<String> gtins() {
        return serialAdoptionRepository.gtins();
    }

    /** The batches of a product whose serials this partner or the brand has brought. */
    public List<String> batchesFor(String party, String product) {
        return serialAdoptionRepository
                .where(Sql.of("state = 'SENT' AND product_id = ? AND party IN ('', ?)", product, party))
                .stream()
                .map(Adoption::ref)
                .toList();
    }

    long usedByPartners(String gtin) {
        return serialAdoptionRepository.count(Sql.of("gtin = ? AND party <> ''", gtin));
    }

    Optional<Adoption> next() {
        return serialAdoptionRepository
                .where(Sql.of("state IN ('GIVEN_UP', 'UPLOADING') ORDER BY state, created_at LIMIT 1"))
                .stream()
                .findFirst();
    }

    long countUnguessable(String gtin) {
        return serialAdoptionRepository.count(Sql.of("gtin = ? AND NOT guessable", gtin));
    }

    Optional<CertifiedLicence> findLicence(String id) {
        return Optional.ofNullable(session.find(CertifiedLicence.class, id));
    }

    void giveUpUnsent(CanonicalJson jobParameters) {
        serialAdoptionRepository.giveUp(Sql.of("ref = ? AND state <> 'SENT'", jobParameters.text("batch")));
    }

    boolean giveUpRefused(long submission) {
        return serialAdoptionRepository.giveUp(Sql.of("outbox_id = ?", submission));
    }

    static void giveUp(SerialAdoptionRepository rows, String ref) {
        rows.giveUp(Sql.of("ref = ?", ref));
    }

    boolean giveUp(String ref) {
        return serialAdoptionRepository.giveUp(Sql.of("ref = ?", ref));
    }

    static boolean giveUpUpload(SerialAdoptionRepository rows, String ref) {
        return rows.where(Sql.of("ref = ? AND state = 'UPLOADING'", ref)).isEmpty();
    }
}
