package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.CertifiedProduct;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.UnitEvent;
import com.jitrace.app.sync.readmodel.Units;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Reads the input for a proof from the brand's database: the opening of the code's commitment, and the log indices of the entries about the item. */
@ApplicationScoped
public class ProofDataReader {
    private final CodeLookup codeLookup;
    private final ReadModel model;
    private final Catalogue catalogue;
    private final Commitments commitments;

    @Inject
    ProofDataReader(CodeLookup codeLookup, ReadModel model, Catalogue catalogue, Commitments commitments) {
        this.codeLookup = codeLookup;
        this.model = model;
        this.catalogue = catalogue;
        this.commitments = commitments;
    }

    /** The input for an item's proof; call it in the transaction that read the journey. */
    ProofData of(Session session, IssuedItem item, List<Verdict.Step> journey) {
        SortedSet<String> units = journey.stream()
                .map(Verdict.Step::event)
                .flatMap(event -> Stream.of(event.packedIn(), event.viaUnit()))
                .filter(unit -> !unit.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        SortedSet<Long> leaves = new TreeSet<>();
        model.batch(session, item.ref()).map(CertifiedBatch::leafIndex).ifPresent(leaves::add);
        journey.forEach(step -> leaves.add(step.event().leafIndex()));
        Units questions = new Units(session);
        units.forEach(unit ->
                questions.journey(unit).stream().map(UnitEvent::leafIndex).forEach(leaves::add));
        addRecalls(session, item, leaves);
        return new ProofData(codeLookup.open(session, item), leaves, units, said(session, item, journey));
    }

    /** Adds recalls of this item and their lifting. */
    private void addRecalls(Session session, IssuedItem item, Collection<Long> leaves) {
        model.itemRecalls(session, item.ref()).stream()
                .filter(flag ->
                        flag.target().first() <= item.index() && flag.target().last() >= item.index())
                .forEach(flag -> {
                    leaves.add(flag.leafIndex());
                    if (flag.lifted()) {
                        leaves.add(flag.liftedLeaf());
                    }
                });
    }

    private Proof.Said said(Session session, IssuedItem item, List<Verdict.Step> journey) {
        List<Proof.Opened> openings = journey.stream()
                .map(step -> step.event().opening())
                .filter(commitment -> !commitment.isEmpty())
                .distinct()
                .flatMap(commitment -> commitments.opening(session, commitment).stream())
                .map(opening -> new Proof.Opened(opening.salt(), opening.content()))
                .toList();
        Optional<String> certified = model.product(session, item.productId()).map(CertifiedProduct::sheetHash);
        Optional<String> sheet = catalogue
                .find(session, item.productId())
                .filter(product -> certified.equals(Optional.of(product.sheetHash())))
                .map(Product::sheetText);
        return new Proof.Said(openings, sheet);
    }
}
