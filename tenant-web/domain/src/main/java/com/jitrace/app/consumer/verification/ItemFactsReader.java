package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.History;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.supply.assembly.ShownParts;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.CertifiedLicence;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.Cursor;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.KnownRights;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads everything about one item from its brand's database, in one transaction. */
@ApplicationScoped
public class ItemFactsReader {
    private static final int WAITING_ROWS_MAX = 50;

    private final Catalogue catalogue;
    private final ReadModel model;
    private final KnownRights rights;
    private final Outbox outbox;

    @Inject
    private ChainAvailability entrance;

    @Inject
    ItemFactsReader(Catalogue catalogue, ReadModel model, KnownRights rights, Outbox outbox) {
        this.catalogue = catalogue;
        this.model = model;
        this.rights = rights;
        this.outbox = outbox;
    }

    /** @param brandParty the brand's party on the chain */
    ItemFacts gather(Session session, IssuedItem item, String brandParty, long now) {
        Optional<Product> product = catalogue.find(session, item.productId());
        List<ItemEvent> events = model.journey(session, item.ref(), item.index());
        outbox.remember(
                session,
                events.stream()
                        .map(ItemEvent::opening)
                        .filter(opening -> !opening.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new)));
        List<Verdict.Step> journey = events.stream()
                .map(event -> new Verdict.Step(
                        event,
                        content(session, event.opening(), "city"),
                        event.author().equals(brandParty)))
                .toList();
        ItemState state = model.state(session, item.ref(), item.index());
        Cursor cursor = model.cursor(session);
        KnownRights.Rights inForce = rights.at(session, item.brand(), cursor);
        return new ItemFacts(
                state,
                lot(session, state.lot()),
                retired(inForce.licences(), brandParty, now),
                product.map(Product::sheet),
                journey,
                product.filter(Product::showsParts)
                        .map(shown ->
                                new ShownParts(session).in(item.productId(), item.ref(), item.index(), brandParty))
                        .orElse(List.of()),
                sale(session, journey, state.status()),
                recall(session, item, product, state),
                inForce.authorisations().stream()
                        .filter(auth -> auth.allows("sell", cursor.blockTime()) && auth.covers(item.productId()))
                        .toList(),
                History.of(session, item.ref(), item.index()),
                new Verdict.Record(
                        cursor.height(),
                        cursor.blockTime(),
                        now,
                        waiting(session, item, state),
                        entrance.standstill().isPresent()));
    }

    /** Whether all licences of a brand have ended, which means that it no longer uses the service. */
    private static boolean retired(List<CertifiedLicence> all, String brandParty, long now) {
        List<CertifiedLicence> licences = all.stream()
                .filter(licence -> licence.brand().equals(brandParty))
                .toList();
        return !licences.isEmpty() && licences.stream().allMatch(licence -> licence.until() < now);
    }

    private List<String> waiting(Session session, IssuedItem item, ItemState state) {
        PendingStatements waiting = new PendingStatements(
                item.ref(),
                item.index(),
                item.productId(),
                state.lot(),
                new Units(session)
                        .around(state.unit()).stream().map(PackedUnit::id).collect(Collectors.toSet()));
        return outbox.onTheirWay(session, WAITING_ROWS_MAX).stream()
                .flatMap(statements -> waiting.among(statements).stream())
                .distinct()
                .toList();
    }

    private String lot(Session session, String id) {
        return Optional.of(id)
                .filter(named -> !named.isEmpty())
                .map(named -> session.find(CertifiedLot.class, named))
                .map(lot -> content(session, lot.commitment(), "lot"))
                .orElse("");
    }

    private Optional<Verdict.Sale> sale(Session session, List<Verdict.Step> journey, String status) {
        if (!status.equals(ItemState.SOLD)) {
            return Optional.empty();
        }
        List<ItemEvent> events = journey.stream().map(Verdict.Step::event).toList();
        List<ItemEvent> purchases = Owner.purchases(events);
        // sales before the claim of an unsold item were taken back; its own place stands right before it
        long from = events.stream()
                .filter(event ->
                        event.act().equals("claim") && !event.prior().status().equals(ItemState.SOLD))
                .mapToLong(claim -> claim.leafIndex() - 1)
                .max()
                .orElse(0);
        return journey.stream()
                .filter(step -> step.event().leafIndex() >= from)
                .filter(step -> step.event().act().equals("sell") || purchases.contains(step.event()))
                .reduce((first, last) -> last)
                .map(step -> {
                    String day = content(session, step.event().opening(), "day");
                    return new Verdict.Sale(
                            day.isEmpty() ? day(step.event().happenedAt()) : day,
                            step.city(),
                            step.event().region());
                });
    }

    private Optional<Verdict.Recall> recall(
            Session session, IssuedItem item, Optional<Product> product, ItemState state) {
        List<RecallFlag> flags = model.recalls(session, item.productId(), item.ref(), item.index(), state);
        if (flags.isEmpty()) {
            return Optional.empty();
        }
        RecallFlag flag = flags.get(flags.size() - 1);
        Optional<RecallNotice> notice = outbox.document(session, flag.doc()).map(RecallNotice::of);
        return Optional.of(new Verdict.Recall(
                flag.target().scope(),
                subject(session, flag.target(), item, product),
                notice.map(RecallNotice::reason).orElse(flag.reason()),
                notice.map(RecallNotice::remedy).orElse(""),
                notice.map(RecallNotice::translations).orElse(Map.of())));
    }

    private String subject(Session session, RecallFlag.Target target, IssuedItem item, Optional<Product> product) {
        return switch (target.scope()) {
            case "product" -> product.map(Product::name).orElse("");
            case "lot" -> lot(session, target.target());
            case "unit" -> "";
            default -> item.ref();
        };
    }

    /** A field of an opened commitment; "" when there is no commitment or its opening was erased. */
    private String content(Session session, String commitment, String field) {
        return commitment.isEmpty()
                ? ""
                : outbox.opening(session, commitment)
                        .flatMap(
                                opening -> CanonicalJson.parse(opening.content().getBytes(StandardCharsets.UTF_8))
                                        .optionalText(field))
                        .orElse("");
    }

    private static String day(long time) {
        return Instant.ofEpochMilli(time).atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
