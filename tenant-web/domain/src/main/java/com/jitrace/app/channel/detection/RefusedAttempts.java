package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.goods.custody.AttemptRefused;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Tells a brand that a partner has tried to receive or sell goods which the brand's record has with someone else. */
@ApplicationScoped
class RefusedAttempts implements Subscriber {
    private static final int STRONG_FROM_ITEMS = 20;
    private static final int NAMED_HOLDERS_MAX = 3;

    private final Databases databases;
    private final Organisations organisations;
    private final ReadModelQueries readModelQueries;
    private final UnitLabelRepository unitLabelRepository;
    private final RaisingAlerts raising;

    @Inject
    RefusedAttempts(
            Databases databases,
            Organisations organisations,
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            RaisingAlerts raising) {
        this.databases = databases;
        this.organisations = organisations;
        this.readModelQueries = readModelQueries;
        this.unitLabelRepository = unitLabelRepository;
        this.raising = raising;
    }

    @Override
    public String name() {
        return "refused-attempts";
    }

    @Override
    public Set<String> types() {
        return Set.of(AttemptRefused.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        AttemptRefused attempt = event.as(AttemptRefused.class);
        for (Party party : organisations.parties(organisation, PartyScope.ACTIVE_OR_FORMER)) {
            if (!party.tenant().equals(organisation)) {
                databases.of(party.tenant(), session -> {
                    Pieces goods = ownGoods(session, attempt);
                    goods.stretches().forEach(some -> store(session, party.id(), attempt, some, event.happenedAt()));
                    goods.refs()
                            .forEach(ref -> finding(session, party.id(), ref)
                                    .ifPresent(finding -> raising.raise(session, finding)));
                    return true;
                });
            }
        }
        return Result.DONE;
    }

    /** A brand learns only of its own goods, also when the partner works for several. */
    private Pieces ownGoods(Session session, AttemptRefused attempt) {
        Stream<Pieces.Stretch> loose = attempt.items().stream()
                .map(some -> new Pieces.Stretch(some.batch(), new Run.Span(some.first(), some.last())));
        Stream<Pieces.Stretch> packed = attempt.units().stream()
                .flatMap(label -> unitLabelRepository.unit(session, label).stream())
                .flatMap(unit -> new UnitRepository(session).contents(unit).stream())
                .map(row -> new Pieces.Stretch(row.ref(), row.run().span()));
        return Pieces.of(Stream.concat(loose, packed)
                .filter(some -> readModelQueries.batch(session, some.ref()).isPresent())
                .toList());
    }

    private void store(Session session, String party, AttemptRefused attempt, Pieces.Stretch some, long at) {
        int first = some.span().first();
        int last = some.span().last();
        for (Run run : Run.within(readModelQueries.runs(session, some.ref(), first, last), first, last)) {
            ItemState state = run.state();
            if (!state.custodian().equals(party) && !state.addressee().equals(party)) {
                String holder = state.addressee().isEmpty() ? state.custodian() : state.addressee();
                String place = Areas.known(attempt.place()) ? attempt.place() : "";
                Sql.of(
                                "INSERT INTO refused_attempt (party, ref, first_index, last_index, act, place, holder, attempted_at) VALUES (?)"
                                        + " ON DUPLICATE KEY UPDATE place = IF(place = '', ?, place)",
                                List.of(party, some.ref(), run.first(), run.last(), attempt.act(), place, holder, at),
                                place)
                        .execute(session);
            }
        }
    }

    private record Attempt(Pieces.Stretch items, String place, String holder) {}

    /** Goods that the record still has at the brand are a weak sign: mostly their shipment was recorded too late. */
    private static Optional<AlertFinding> finding(Session session, String party, String ref) {
        List<Attempt> all = Sql.of(
                        "SELECT first_index, last_index, place, holder FROM refused_attempt WHERE party = ? AND ref = ? ORDER BY attempted_at DESC",
                        party,
                        ref)
                .list(
                        session,
                        row -> new Attempt(
                                new Pieces.Stretch(ref, new Run.Span(row.getInt(1), row.getInt(2))),
                                row.getString(3),
                                row.getString(4)));
        if (all.isEmpty()) {
            return Optional.empty();
        }
        BrandGoodsQueries names = new BrandGoodsQueries(session);
        List<AlertFinding.Reason> holders = all.stream()
                .map(Attempt::holder)
                .distinct()
                .flatMap(holder -> names.partnerName(holder).stream())
                .limit(NAMED_HOLDERS_MAX)
                .map(name -> new AlertFinding.Reason("held-by", name))
                .toList();
        int items = Pieces.of(all.stream().map(Attempt::items).toList()).count();
        return Optional.of(new AlertFinding(
                AlertKind.REFUSED_ATTEMPT,
                party + " " + ref,
                holders.isEmpty() ? Strength.WEAK : items >= STRONG_FROM_ITEMS ? Strength.STRONG : Strength.MEDIUM,
                party,
                new AlertFinding.Goods(names.product(ref).orElse(""), "", ref, -1),
                new AlertFinding.Extent(
                        items,
                        all.size(),
                        all.stream()
                                .map(Attempt::place)
                                .filter(place -> !place.isEmpty())
                                .distinct()
                                .toList()),
                holders.isEmpty() ? List.of(new AlertFinding.Reason("held-by-brand", "")) : holders));
    }
}
