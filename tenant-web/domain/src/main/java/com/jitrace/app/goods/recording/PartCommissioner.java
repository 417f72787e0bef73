package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.UnauthorisedRegion;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Commissions parts of one product, each with the commitment of its record; the calling use case decides about the records. */
@ApplicationScoped
public class PartCommissioner {
    /** Most entries that are signed as one batch. */
    public static final int ENTRIES_MAX = 500;

    /** The chain limits how often a batch touches items, and a delivery touches each piece up to three times. */
    public static final int PORTION_PIECES_MAX = ChainLimits.BLOCK_TOUCHES_MAX * 3 / 10;

    /**
     * Items with one common record.
     *
     * @param doc commitment of the record, 64 hex digits
     * @param isDelivery whether a supplier made them, so that they are not in the signer's stock until it has received them
     */
    public record Piece(BatchRef ref, int first, int last, String doc, boolean isDelivery) {
        int count() {
            return new IndexSpan(first, last).count();
        }
    }

    /** The party that signs, and the product. */
    public record Role(Party party, boolean own, ProductId product) {}

    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final EventRecorder eventRecorder;
    private final AuthorisationChooser authorisationChooser;
    private final Outbox outbox;
    private final EventDetailsFactory eventDetailsFactory;

    @Inject
    PartCommissioner(
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            EventRecorder eventRecorder,
            AuthorisationChooser authorisationChooser,
            Outbox outbox,
            EventDetailsFactory eventDetailsFactory) {
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.eventRecorder = eventRecorder;
        this.authorisationChooser = authorisationChooser;
        this.outbox = outbox;
        this.eventDetailsFactory = eventDetailsFactory;
    }

    /** Divides records, in their order, into portions whose pieces one batch can commission and deliver. A record with more pieces than a portion is alone in it. */
    public static <T> List<List<T>> portions(List<T> records, int recordsMax, ToIntFunction<T> pieces) {
        List<List<T>> portions = new ArrayList<>();
        int sum = 0;
        for (T record : records) {
            sum += pieces.applyAsInt(record);
            if (portions.isEmpty() || portions.getLast().size() == recordsMax || sum > PORTION_PIECES_MAX) {
                portions.add(new ArrayList<>());
                sum = pieces.applyAsInt(record);
            }
            portions.getLast().add(record);
        }
        return portions;
    }

    /** The codes of typed or scanned texts, which may be links or adopted serials. */
    public Map<String, Code> read(OrganisationId self, List<String> typed) {
        return accessCheckedCodeResolver.read(self, typed);
    }

    /** The items of these codes; codes of brands for which the organisation does not work are left out. */
    public Map<Code, IssuedItem> locate(OrganisationId self, Collection<Code> codes) {
        return accessCheckedCodeResolver.locate(self, codes);
    }

    /** A batch, if the organisation works for its brand. */
    public Optional<IssuedBatch> findBatch(OrganisationId self, BatchRef ref) {
        return accessCheckedCodeResolver.findBatch(self, ref);
    }

    /** Present if the party may commission, but not at this place: the chain would refuse each entry. */
    public Optional<UnauthorisedRegion> uncovered(Role role, Optional<PlaceInput> where) {
        return role.own()
                ? Optional.empty()
                : authorisationChooser
                        .refusal(AuthorisableAct.COMMISSION, where, role.party(), Set.of(role.product()))
                        .flatMap(MovementRefusal::region);
    }

    /** Adds one entry for each piece, at most {@link #ENTRIES_MAX}, as one row of the outbox; empty when the party never had an authorisation. */
    public Optional<Long> commission(SignedInUser who, Role role, List<Piece> pieces, Optional<PlaceInput> where) {
        List<BatchItems> items = pieces.stream().map(PartCommissioner::items).toList();
        SelectionBrandShare share = new SelectionBrandShare(
                role.party(),
                role.own(),
                new EventGoods.Loose(items.subList(0, 1)),
                Set.of(role.product()),
                pieces.stream().mapToInt(Piece::count).sum());
        Optional<EventDetails> details =
                eventDetailsFactory.of(eventRecorder.now(AuthorisableAct.COMMISSION, where), share);
        if (details.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(outbox.add(
                who.organisation(),
                role.party().id(),
                AuthorisableAct.COMMISSION.written(),
                who,
                entries(role.party().id(), pieces, details.get())));
    }

    /** The entries for one batch. Nobody may sign for a supplier, so its customer ships a delivery to itself. */
    public static List<Statement> entries(PartyId signer, List<Piece> pieces, EventDetails details) {
        List<Statement> statements = new ArrayList<>();
        pieces.forEach(piece -> statements.add(new CommissionStatement(
                new EventGoods.Loose(List.of(items(piece))), Optional.empty(), details.withDoc(piece.doc()))));
        ItemListJoiner.portions(ItemListJoiner.joined(
                        pieces.stream().filter(Piece::isDelivery).map(PartCommissioner::items)))
                .forEach(
                        some -> statements.add(new ShipStatement(new EventGoods.Loose(some), signer.value(), details)));
        return statements;
    }

    private static BatchItems items(Piece piece) {
        return new BatchItems(piece.ref().value(), IndexRanges.of(piece.first(), piece.last()));
    }
}
