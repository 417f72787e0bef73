package com.jitrace.app.goods.recording;

import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.expected.PendingGoodsStateReader;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.UnpackStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes events into the outbox, under the authorisation that fits best. The rules for movements have checked them before; the validators decide. */
@ApplicationScoped
public class EventRecorder {

    /** Builds the statements for one brand's share. */
    @FunctionalInterface
    public interface StatementFactory {
        List<Statement> statements(SelectionBrandShare share, EventDetails details);
    }

    /**
     * The event to record.
     *
     * @param at when it happened, milliseconds since 1970, UTC
     * @param document what its entries commit to: the values of packs, or the label of a new unit
     * @param earlierDay of a sale that is older than an entry's time may be; its place commits to that day
     */
    public record Event(
            AuthorisableAct act,
            Optional<PlaceInput> where,
            long at,
            Optional<CanonicalJson> document,
            Optional<LocalDate> earlierDay) {
        public Event(AuthorisableAct act, Optional<PlaceInput> where, long at, Optional<CanonicalJson> document) {
            this(act, where, at, document, Optional.empty());
        }
    }

    private final Outbox outbox;
    private final PendingGoodsStateReader pendingGoodsStateReader;
    private final GateRequiredParts gated;
    private final Clock clock;
    private final EventDetailsFactory eventDetailsFactory;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    EventRecorder(
            Outbox outbox,
            PendingGoodsStateReader pendingGoodsStateReader,
            GateRequiredParts gated,
            Clock clock,
            EventDetailsFactory eventDetailsFactory,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.outbox = outbox;
        this.pendingGoodsStateReader = pendingGoodsStateReader;
        this.gated = gated;
        this.clock = clock;
        this.eventDetailsFactory = eventDetailsFactory;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    public Event now(AuthorisableAct act, Optional<PlaceInput> where) {
        return new Event(act, where, clock.millis(), Optional.empty());
    }

    /**
     * Writes at least one outbox row for each brand; more when one would be too long. Writes nothing when a brand never authorised this
     * organisation, or when the goods may come in only at a receiving gate. When all items of a case or pallet are named, it is shipped and received
     * as a whole.
     */
    public RecordingResult write(
            SignedInUser who, Event event, List<SelectionBrandShare> shares, StatementFactory factory) {
        List<MovementRefusal> refusals = gateRefusals(event.act(), shares);
        if (!refusals.isEmpty()) {
            return new RecordingResult.NotRecorded(refusals);
        }
        Entries entries = begin(event.act().written());
        if (event.act() == AuthorisableAct.SHIP || event.act() == AuthorisableAct.RECEIVE) {
            PendingGoodsState goods = pendingGoodsStateReader.read(new PendingGoodsStateReader.Wanted(
                    SelectionBrandShare.itemsOf(shares), SelectionBrandShare.unitsOf(shares), true));
            new WholeUnitFinder(goods, event.act(), shares)
                    .divide(shares)
                    .forEach(part -> entries.add(event, part, palletLeft(goods, event.act(), part), factory));
        } else {
            shares.forEach(share -> entries.add(event, share, Optional.empty(), factory));
        }
        return entries.send(who);
    }

    /** The pallet off which a case is taken before it is shipped alone. */
    public static Optional<String> palletLeft(PendingGoodsState goods, AuthorisableAct act, SelectionBrandShare share) {
        return share.unit().map(goods::around).filter(pallet -> act == AuthorisableAct.SHIP && !pallet.isEmpty());
    }

    /** @param subject the kind of decision, as users see it in the outbox */
    public Entries begin(String subject) {
        return new Entries(subject);
    }

    /** Sends the few entries of each of these users as a decision of its own, with two statements for all. The results have the same order. */
    public List<RecordingResult.Waiting> sendAll(List<Map.Entry<SignedInUser, Entries>> all) {
        List<List<Outbox.Decision>> decisions =
                all.stream().map(one -> one.getValue().decisions(one.getKey())).toList();
        commitmentOpeningRepository.insertMissing(all.stream()
                .flatMap(one -> one.getValue().details.openings().stream())
                .toList());
        Iterator<Long> ids =
                outbox.addAll(decisions.stream().flatMap(List::stream).toList()).iterator();
        List<RecordingResult.Waiting> results = new ArrayList<>();
        for (List<Outbox.Decision> ofOne : decisions) {
            List<Long> rows = Stream.generate(ids::next).limit(ofOne.size()).toList();
            results.add(
                    new RecordingResult.Waiting(rows, all.get(results.size()).getValue().items));
        }
        return results;
    }

    /** Collects statements that are written to the outbox together. */
    public final class Entries {

        private final String subject;
        private final EventDetailsFactory.Series details;
        private final Map<PartyId, StatementBatchPartitioner> byParty = new LinkedHashMap<>();
        private boolean neverAuthorised;
        private int items;

        private Entries(String subject) {

            this.subject = subject;
            this.details = eventDetailsFactory.series();
        }

        /** @param pallet see {@link #palletLeft} */
        public void add(Event event, SelectionBrandShare share, Optional<String> pallet, StatementFactory factory) {
            Optional<EventDetails> found = details.of(event, share);
            if (found.isEmpty()) {
                neverAuthorised = true;
                return;
            }
            List<Statement> statements = new ArrayList<>();
            pallet.ifPresent(around -> statements.add(new UnpackStatement(
                    around,
                    PackingStatement.Contents.of(share.unit().orElseThrow()),
                    details.of(new Event(AuthorisableAct.UNPACK, event.where(), event.at(), Optional.empty()), share)
                            .orElseThrow())));
            statements.addAll(factory.statements(share, found.get()));
            byParty.computeIfAbsent(share.party().id(), party -> new StatementBatchPartitioner())
                    .add(statements);
            items += share.count();
        }

        /** Writes nothing when a brand never authorised this organisation. */
        public RecordingResult send(SignedInUser who) {
            if (neverAuthorised) {
                return new RecordingResult.NotRecorded(
                        List.of(new MovementRefusal("", AuthorisationChooser.NEVER_AUTHORISED)));
            }
            commitmentOpeningRepository.insertMissing(details.openings());
            List<Long> rows = new ArrayList<>();
            for (Outbox.Decision one : decisions(who)) {
                rows.add(outbox.add(who.organisation(), one.partyId(), subject, who, one.statements()));
            }
            return new RecordingResult.Waiting(rows, items);
        }

        private List<Outbox.Decision> decisions(SignedInUser who) {
            if (neverAuthorised) {
                throw new IllegalStateException(
                        "the read model has lost an authorisation since the steps were checked");
            }
            List<Outbox.Decision> all = new ArrayList<>();
            byParty.forEach((party, portions) -> portions.all()
                    .forEach(statements -> all.add(new Outbox.Decision(party, subject, who, statements))));
            return all;
        }
    }

    /** Products with an open gate may be received only there. So may a part that failed at a gate, even if that is closed. */
    public List<MovementRefusal> gateRefusals(AuthorisableAct act, List<SelectionBrandShare> shares) {
        if (act != AuthorisableAct.RECEIVE) {
            return List.of();
        } else if (gated.hasOpenGate(
                shares.stream().flatMap(share -> share.products().stream()).collect(Collectors.toSet()))) {
            return List.of(new MovementRefusal("", "receiving.only-at-gate"));
        }
        // a gate knows only the codes of its own organisation
        return withContents(shares.stream().filter(SelectionBrandShare::own).toList())
                .flatMap(items -> gated.failedAmong(items).stream())
                .map(part -> ItemRangeOrUnit.items(new BatchRef(part.batch()), part.index(), part.index()))
                .map(part -> MovementObstacle.of(MovementRefusalReason.FAILED_AT_GATE, part, "")
                        .refusal())
                .toList();
    }

    private Stream<BatchItems> withContents(List<SelectionBrandShare> shares) {
        Stream<BatchItems> loose = SelectionBrandShare.itemsOf(shares).stream();
        List<String> units = SelectionBrandShare.unitsOf(shares);
        if (units.isEmpty()) {
            return loose;
        }
        PendingGoodsState goods =
                pendingGoodsStateReader.read(new PendingGoodsStateReader.Wanted(List.of(), units, false));
        return Stream.concat(
                loose, ItemListJoiner.joined(units.stream().flatMap(unit -> goods.contents(unit).stream())).stream());
    }
}
