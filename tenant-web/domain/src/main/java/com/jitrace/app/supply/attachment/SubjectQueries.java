package com.jitrace.app.supply.attachment;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.SharedJourneys;
import com.jitrace.chain.entry.Act;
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
import org.hibernate.Session;

/** Reads the items, lots and makers that files can belong to, in the brand's open database. */
@ApplicationScoped
class SubjectQueries {
    private static final Set<String> MAKING = Set.of(Act.COMMISSION.written(), Act.RELEASE.written());

    private final Session session;
    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final Catalogue catalogue;
    private final Partners partners;
    private final Clock clock;

    @Inject
    SubjectQueries(Session session, ReadModelQueries readModelQueries, LotRepository lotRepository, Catalogue catalogue, Partners partners, Clock clock) {
        this.session = session;
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.catalogue = catalogue;
        this.partners = partners;
        this.clock = clock;
    }

    /** Those in force that let a partner register parts or release goods. */
    List<CertifiedAuthorisation> authorisationsToMake(String party) {
        return readModelQueries.authorisationsOf(session, party).stream()
                .filter(one ->
                        one.toParty().equals(party) && MAKING.stream().anyMatch(act -> one.allows(act, clock.millis())))
                .toList();
    }

    /** Those of these items that the party registered or released. */
    BitSet madeBy(String party, String ref, List<Run.Span> items) {
        BitSet made = new BitSet();
        new SharedJourneys(session)
                .of(ref, items, Set.of()).stream()
                        .filter(journey -> journey.events().stream()
                                .anyMatch(event -> MAKING.contains(event.act())
                                        && event.author().equals(party)))
                        .forEach(journey ->
                                made.set(journey.run().first(), journey.run().last() + 1));
        return made;
    }

    /** The ids of these items' lots. */
    Set<String> lotsOf(String ref, Run.Span items) {
        return readModelQueries.runs(session, ref, items.first(), items.last()).stream()
                .map(run -> run.state().lot())
                .collect(Collectors.toSet());
    }

    List<ProductionLot> lots(String label) {
        return lotRepository.labelled(session, label);
    }

    boolean hasGtin(ProductionLot lot, String typed) {
        return catalogue
                .find(session, lot.productId())
                .filter(product -> Gtin.read(typed).map(Gtin::value).equals(Optional.of(product.gtin())))
                .isPresent();
    }

    /** The names of the brand and of all who ever might register its parts, by their parties. */
    Map<String, String> makers(AttachmentScope own) {
        Map<String, String> names = new LinkedHashMap<>();
        readModelQueries.authorisations(session).stream()
                .filter(one -> one.acts().contains(Act.COMMISSION.written()))
                .map(CertifiedAuthorisation::toParty)
                .distinct()
                .forEach(party -> partners.name(session, party).ifPresent(name -> names.put(party, name)));
        names.put(own.party().id(), own.brandName());
        return names;
    }

    /** The parties whose records of parts name this heat. */
    List<String> makersOfHeat(String number) {
        return new PartRepository(session)
                .numbered(number).stream()
                        .map(AttachmentSubject.Heat::of)
                        .filter(heat -> heat.equals(new AttachmentSubject.Heat(heat.maker(), number)))
                        .map(AttachmentSubject.Heat::maker)
                        .distinct()
                        .toList();
    }

    /** A party's name as the reader may know it; "" if it is unknown. */
    String name(AttachmentScope reader, String party) {
        return reader.isOwn() && party.equals(reader.party().id())
                ? reader.brandName()
                : partners.name(session, party).orElse("");
    }

    String label(AttachmentSubject.ProductionLot lot) {
        return lotRepository.label(session, lot.id()).orElse("");
    }
}
