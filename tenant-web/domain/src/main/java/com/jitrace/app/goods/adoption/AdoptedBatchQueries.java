package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the batches and products of which the chain has adopted serials, in the caller's transaction. */
@Dependent
public class AdoptedBatchQueries {

    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    AdoptedBatchQueries(SerialAdoptionRepository serialAdoptionRepository) {
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    /**
     * Any adoption of serials like this one, a guessable one if there is one.
     *
     * @param gtin "" for those that stand alone
     */
    public Optional<SerialAdoption> weakestOf(String gtin) {
        return serialAdoptionRepository
                .where(Sql.of(
                        "state = 'SENT' AND ? ORDER BY guessable DESC LIMIT 1",
                        gtin.isEmpty() ? Sql.of("NOT with_gtin") : Sql.of("with_gtin AND gtin = ?", gtin)))
                .stream()
                .findFirst();
    }

    /** The batches that have serials. */
    public Set<BatchRef> batches() {
        return serialAdoptionRepository.where(Sql.of("state = 'SENT'")).stream()
                .map(SerialAdoption::ref)
                .collect(Collectors.toSet());
    }

    /** Those of the products that have serials beside their GTIN. */
    public List<String> gtins() {
        return serialAdoptionRepository.gtins();
    }

    /** The batches of a product whose serials this partner or the brand has brought. */
    public List<BatchRef> batchesFor(PartyId party, ProductId product) {
        return serialAdoptionRepository
                .where(Sql.of("state = 'SENT' AND product_id = ? AND party IN ('', ?)", product, party))
                .stream()
                .map(SerialAdoption::ref)
                .toList();
    }
}
