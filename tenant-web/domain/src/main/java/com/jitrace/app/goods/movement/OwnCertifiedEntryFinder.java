package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ObserveStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds an organisation's own certified records, and the goods that they name. */
@ApplicationScoped
class OwnCertifiedEntryFinder {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final Outbox outbox;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final UnitRepository unitRepository;

    @Inject
    OwnCertifiedEntryFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            Outbox outbox,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            UnitRepository unitRepository) {
        this.readModelQueries = readModelQueries;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.outbox = outbox;
        this.codeLookup = codeLookup;
        this.unitRepository = unitRepository;
    }

    Optional<Outbox.Certified> find(OrganisationId self, long submission) {
        return databases.inTransaction(self, () -> outbox.certified(submission));
    }

    /** The items that the record's entries named, also those in units. */
    ItemSet items(OrganisationId self, Outbox.Certified certified) {
        return databases.readOnly(
                self,
                () -> ItemSet.of(IntStream.range(0, certified.statements().size())
                        .mapToObj(index ->
                                readModelQueries.stepsOf(certified.entry(index).toString()))
                        .flatMap(List::stream)
                        .map(step -> new ItemNumberRange(step.ref(), step.first(), step.last()))
                        .toList()));
    }

    /** One for each movement of the record that can be corrected. */
    List<CorrectionImpact> reversals(OrganisationId self, Outbox.Certified certified) {
        return databases.inTransaction(self, () -> {
            List<CorrectionImpact> all = new ArrayList<>();
            for (int index = 0; index < certified.statements().size(); index++) {
                if (certified.statements().get(index) instanceof com.jitrace.chain.entry.MovementStatement step
                        && !(step instanceof CorrectStatement
                                || step instanceof ObserveStatement
                                || step instanceof AssignLotStatement)) {
                    all.add(CorrectionImpact.of(
                            unitRepository, readModelQueries, certified.entry(index), step.goods()));
                }
            }
            // a gate receives and sends back in one record, and half of that must not be taken back
            ItemSet movedOn = all.stream().map(CorrectionImpact::movedOn).reduce(ItemSet.NONE, ItemSet::or);
            return all.stream().map(one -> one.without(movedOn)).toList();
        });
    }

    /** One share for each of these goods of the record; none when its party is not known. */
    List<SelectionBrandShare> shares(OrganisationId self, Outbox.Certified certified, List<EventGoods> named) {
        return organisationDirectory.partyById(certified.partyId()).stream()
                .flatMap(party -> named.stream().map(goods -> share(self, party, goods)))
                .toList();
    }

    private SelectionBrandShare share(OrganisationId self, Party party, EventGoods goods) {
        Set<BatchRef> refs = goods instanceof EventGoods.Loose loose
                ? loose.items().stream()
                        .map(BatchItems::batch)
                        .map(BatchRef::new)
                        .collect(Collectors.toSet())
                : databases.inTransaction(
                        self,
                        () -> unitRepository.contents(((EventGoods.OfUnit) goods).unit()).stream()
                                .map(row -> row.ref())
                                .collect(Collectors.toSet()));
        Set<ProductId> products = refs.stream()
                .map(codeLookup::findBatch)
                .flatMap(Optional::stream)
                .map(IssuedBatch::productId)
                .collect(Collectors.toSet());
        int count = goods instanceof EventGoods.Loose ? (int) goods.touches() : 0;
        return new SelectionBrandShare(party, party.tenant().equals(self), goods, products, count);
    }
}
