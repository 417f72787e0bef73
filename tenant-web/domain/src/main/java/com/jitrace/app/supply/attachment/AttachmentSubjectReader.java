package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the items, lots and makers that files can belong to, in the brand's open database. */
@ApplicationScoped
class AttachmentSubjectReader {
    private static final Set<String> MAKING =
            Set.of(AuthorisableAct.COMMISSION.written(), AuthorisableAct.RELEASE.written());

    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;

    private final Clock clock;
    private final ProductRepository productRepository;
    private final PartnershipRepository partnershipRepository;
    private final PartRepository partRepository;
    private final PartMakerQueries partMakerQueries;
    private final JourneyGrouper journeyGrouper;

    @Inject
    AttachmentSubjectReader(
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            Clock clock,
            ProductRepository productRepository,
            PartnershipRepository partnershipRepository,
            PartRepository partRepository,
            PartMakerQueries partMakerQueries,
            JourneyGrouper journeyGrouper) {
        this.partMakerQueries = partMakerQueries;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;

        this.clock = clock;
        this.productRepository = productRepository;
        this.partnershipRepository = partnershipRepository;
        this.partRepository = partRepository;
        this.journeyGrouper = journeyGrouper;
    }

    /** Those in force that let a partner register parts or release goods. */
    List<CertifiedAuthorisation> authorisationsToMake(PartyId party) {
        return readModelQueries.authorisationsOf(party).stream()
                .filter(one ->
                        one.toParty().equals(party) && MAKING.stream().anyMatch(act -> one.allows(act, clock.millis())))
                .toList();
    }

    /** Those of these items that the party registered or released. */
    BitSet madeBy(PartyId party, BatchRef ref, List<IndexSpan> items) {
        BitSet made = new BitSet();
        journeyGrouper.of(ref, items, Set.of()).stream()
                .filter(journey -> journey.events().stream()
                        .anyMatch(event ->
                                MAKING.contains(event.act()) && event.author().equals(party)))
                .forEach(
                        journey -> made.set(journey.run().first(), journey.run().last() + 1));
        return made;
    }

    /** The ids of these items' lots. */
    Set<String> lotsOf(BatchRef ref, IndexSpan items) {
        return readModelQueries.runs(ref, items.first(), items.last()).stream()
                .map(run -> run.state().lot())
                .collect(Collectors.toSet());
    }

    List<ProductionLot> lots(String label) {
        return lotRepository.labelled(label);
    }

    boolean hasGtin(ProductionLot lot, String typed) {
        return productRepository
                .find(lot.productId())
                .filter(product -> Gtin.read(typed).map(Gtin::value).equals(Optional.of(product.gtin())))
                .isPresent();
    }

    /** The names of the brand and of all who ever might register its parts, by their parties. */
    Map<PartyId, String> makers(AttachmentTargetBrand own) {
        Map<PartyId, String> names = new LinkedHashMap<>();
        readModelQueries.authorisations().stream()
                .filter(one -> one.acts().contains(AuthorisableAct.COMMISSION.written()))
                .map(CertifiedAuthorisation::toParty)
                .distinct()
                .forEach(party -> partnershipRepository.nameOf(party).ifPresent(name -> names.put(party, name)));
        names.put(own.party().id(), own.brandName());
        return names;
    }

    /** The parties whose records of parts name this heat. */
    List<PartyId> makersOfHeat(String number) {
        return partRepository.numbered(number).stream()
                .map(AttachmentSubject.Heat::of)
                .filter(heat -> heat.equals(new AttachmentSubject.Heat(heat.maker(), number)))
                .map(AttachmentSubject.Heat::maker)
                .distinct()
                .toList();
    }

    /** A party's name as the reader may know it; "" if it is unknown. */
    String name(AttachmentTargetBrand reader, PartyId party) {
        return reader.isOwn() && party.equals(reader.party().id())
                ? reader.brandName()
                : partnershipRepository.nameOf(party).orElse("");
    }

    /** The label of a production lot, the name of records' part number, or "". */
    String label(AttachmentSubject subject) {
        return switch (subject) {
            case AttachmentSubject.ProductionLot lot ->
                lotRepository.label(lot.id()).orElse("");
            case AttachmentSubject.RecordedLot lot -> String.join("", productRepository.nameOf(lot.product()));
            case AttachmentSubject.Items items -> "";
            case AttachmentSubject.Heat heat -> "";
        };
    }

    /** What a file belongs to, in the terms in which it could be attached: for the certificate of records, their items and heats. */
    Set<AttachmentSubject> goodsOf(FileAttachment attachment) {
        if (!(attachment.subject() instanceof AttachmentSubject.RecordedLot lot)) {
            return Set.of(attachment.subject());
        }
        return partMakerQueries.recordsOfLot(lot.maker(), lot.product(), lot.lot()).stream()
                .filter(record -> record.certificate().equals(attachment.file()))
                .flatMap(record -> Stream.<AttachmentSubject>of(
                        new AttachmentSubject.Items(record.ref(), record.first(), record.last()),
                        AttachmentSubject.Heat.of(record)))
                .collect(Collectors.toSet());
    }
}
