package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.geo.Areas;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.EntryCertified;
import com.jitrace.app.sync.readmodel.ForeignReturnQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Tells a brand that a partner has taken back items which another sold. A photo of the label is enough for that, and it ends the buyer's warranty. */
@ApplicationScoped
class ForeignReturns implements Subscriber {
    private static final int STRONG_FROM_ITEMS = 20;

    private record ReturnedItems(Pieces.Stretch items, String place, long leaf) {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final RaisingAlerts raising;

    @Inject
    ForeignReturns(Databases databases, ReadModelQueries readModelQueries, RaisingAlerts raising) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.raising = raising;
    }

    @Override
    public String name() {
        return "foreign-returns";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.return");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        EntryCertified entry = event.as(EntryCertified.class);
        return databases.of(organisation, session -> {
            BrandGoodsQueries goods = new BrandGoodsQueries(session);
            if (goods.partnerName(entry.author()).isEmpty()) {
                return Result.DONE;
            } else if (readModelQueries.cursor(session).height() < entry.height()) {
                // the read model is being rebuilt
                return Result.TRY_LATER;
            }
            for (String ref : ForeignReturnQueries.batches(session, entry.entry())) {
                goods.product(ref)
                        .ifPresent(product -> raising.raise(session, finding(session, entry.author(), product, ref)));
            }
            return Result.DONE;
        });
    }

    private static AlertFinding finding(Session session, String party, String product, String ref) {
        List<ReturnedItems> all = ForeignReturnQueries.of(party, ref)
                .list(
                        session,
                        row -> new ReturnedItems(
                                new Pieces.Stretch(ref, new Run.Span(row.getInt(2), row.getInt(3))),
                                row.getString(4),
                                row.getLong(6)));
        int items = Pieces.of(all.stream().map(ReturnedItems::items).toList()).count();
        int returns = (int) all.stream().map(ReturnedItems::leaf).distinct().count();
        List<String> places = all.stream()
                .map(ReturnedItems::place)
                .filter(Areas::known)
                .distinct()
                .toList();
        return new AlertFinding(
                AlertKind.FOREIGN_RETURN,
                party + " " + ref,
                items >= STRONG_FROM_ITEMS ? Strength.STRONG : Strength.MEDIUM,
                party,
                new AlertFinding.Goods(product, "", ref, -1),
                new AlertFinding.Extent(items, returns, places),
                List.of());
    }
}
