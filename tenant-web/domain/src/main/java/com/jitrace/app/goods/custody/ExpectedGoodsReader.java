package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Ranges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.hibernate.Session;

/** Reads the state of goods and the organisation's own uncertified steps, in the caller's transaction. */
@ApplicationScoped
public class ExpectedGoodsReader {
    /** With this many uncertified decisions nothing is predicted, and only the validators check. */
    private static final int ON_THE_WAY_MAX = 200;

    /** Ranges with a gap of at most this many items are read in one query. */
    private static final int GAP_ITEMS_MAX = 500;

    /**
     * The result.
     *
     * @param onTheWay the organisation's own uncertified steps, oldest first
     */
    public record Outlook(ExpectedGoods goods, List<Outbox.OnTheWay> onTheWay) {}

    private final ReadModel model;
    private final Outbox outbox;

    @Inject
    ExpectedGoodsReader(ReadModel model, Outbox outbox) {
        this.model = model;
        this.outbox = outbox;
    }

    /** Empty when there are too many uncertified steps for a prediction. */
    public Optional<Outlook> read(Session session, List<BatchItems> items) {
        List<Outbox.OnTheWay> onTheWay = outbox.decisionsOnTheirWay(session, ON_THE_WAY_MAX);
        if (onTheWay.size() == ON_THE_WAY_MAX) {
            return Optional.empty();
        }
        ExpectedGoods goods =
                new ExpectedGoods(id -> new Units(session).find(id).map(ExpectedGoodsReader::state));
        Set<String> units = new TreeSet<>();
        for (BatchItems some : items) {
            for (Ranges.Range hull : hulls(some.ranges())) {
                List<Run> runs = model.runs(session, some.batch(), hull.first(), hull.last());
                goods.know(some.batch(), runs);
                runs.forEach(run -> units.add(run.state().unit()));
            }
        }
        units.remove("");
        if (!units.isEmpty()) {
            // loads all units in one query; later look-ups find them in the session
            session.byMultipleIds(PackedUnit.class).multiLoad(List.copyOf(units));
        }
        onTheWay.forEach(
                decision -> decision.statements().forEach(statement -> goods.expect(decision.partyId(), statement)));
        return Optional.of(new Outlook(goods, onTheWay));
    }

    private static ExpectedGoods.UnitState state(PackedUnit unit) {
        return new ExpectedGoods.UnitState(unit.custody(), unit.inside(), true);
    }

    static List<Ranges.Range> hulls(Ranges ranges) {
        List<Ranges.Range> hulls = new ArrayList<>();
        for (Ranges.Range range : ranges.ranges()) {
            int end = hulls.size() - 1;
            if (end >= 0 && range.first() - hulls.get(end).last() <= GAP_ITEMS_MAX) {
                hulls.set(end, new Ranges.Range(hulls.get(end).first(), range.last()));
            } else {
                hulls.add(range);
            }
        }
        return hulls;
    }
}
