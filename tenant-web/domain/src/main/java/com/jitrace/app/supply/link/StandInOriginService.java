package com.jitrace.app.supply.link;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.supplied.StandInPairingRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows stand-ins back to the goods whose labels they carry. Call it outside transactions. */
@ApplicationScoped
public class StandInOriginService {
    /**
     * Supplied items as their maker knows them.
     *
     * @param party the sender's at the customer
     */
    public record SuppliedItems(PartyId party, IssuedBatch batch, BitSet items) {}

    private record Origin(PartyId party, IssuedBatch batch) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CodeLookup codeLookup;
    private final StandInOriginQueries standInOriginQueries;
    private final StandInPairingRepository standInPairingRepository;

    @Inject
    StandInOriginService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CodeLookup codeLookup,
            StandInOriginQueries standInOriginQueries,
            StandInPairingRepository standInPairingRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.codeLookup = codeLookup;
        this.standInOriginQueries = standInOriginQueries;
        this.standInPairingRepository = standInPairingRepository;
    }

    /** This batch and, for bought goods, that of each brand before; the first maker's comes last. */
    public List<IssuedBatch> withOriginals(BatchRef ref) {
        return Stream.iterate(
                        codeLookup.findBatch(ref),
                        Optional::isPresent,
                        batch -> batch.flatMap(this::origin).map(Origin::batch))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether goods of this batch's product that this party has supplied were, in some tier, of the other product. */
    boolean hasSupplied(PartyId party, IssuedBatch batch, ProductId originalProductId) {
        return databases
                .readOnly(batch.brand(), () -> standInPairingRepository.standingBatches(party, batch.productId()))
                .stream()
                .flatMap(ref -> withOriginals(ref).stream())
                .anyMatch(original -> original.productId().equals(originalProductId));
    }

    /** Whether the customer still has a stand-in for any of these items from a supply that was voided. */
    boolean wereVoided(BatchItems items, OrganisationId customer) {
        return codeLookup.findBatch(new BatchRef(items.batch())).stream()
                .flatMap(batch ->
                        databases
                                .readOnly(batch.brand(), () -> standInPairingRepository.voidedSuppliers(items))
                                .stream())
                .flatMap(party -> organisationDirectory.partyById(party).stream())
                .anyMatch(supplier -> supplier.tenant().equals(customer));
    }

    /** The originals of these items in each tier, as far as their supplies stand; none for items that are no stand-ins. */
    public List<SuppliedItems> originalsOf(BatchRef ref, BitSet items) {
        return Stream.iterate(
                        directOriginalsOf(ref, items),
                        Optional::isPresent,
                        found -> found.flatMap(
                                some -> directOriginalsOf(some.batch().ref(), some.items())))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<SuppliedItems> directOriginalsOf(BatchRef ref, BitSet standIns) {
        return codeLookup
                .findBatch(ref)
                .flatMap(this::origin)
                .flatMap(origin -> databases
                        .readOnly(origin.batch().brand(), () -> standInPairingRepository.standing(ref))
                        .map(pairs -> {
                            BitSet paired = pairs.standInsOf(any -> true);
                            paired.and(standIns);
                            return new SuppliedItems(origin.party(), origin.batch(), pairs.originalsOf(paired));
                        }))
                .filter(found -> !found.items().isEmpty());
    }

    private Optional<Origin> origin(IssuedBatch standIns) {
        return databases
                .readOnly(standIns.brand(), () -> standInOriginQueries.supplierOf(standIns.ref()))
                .flatMap(organisationDirectory::partyById)
                .flatMap(supplier -> databases
                        .readOnly(supplier.organisation(), () -> standInOriginQueries.originalOf(standIns.ref()))
                        .flatMap(codeLookup::findBatch)
                        .map(batch -> new Origin(supplier.id(), batch)));
    }
}
