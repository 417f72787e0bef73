package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.RunBuffer;
import com.jitrace.app.sync.readmodel.RunTable;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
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

    /**
     * The result.
     *
     * @param onTheWay the organisation's own uncertified steps, oldest first
     */
    public record Outlook(ExpectedGoods goods, List<Outbox.OnTheWay> onTheWay) {}

    private final Outbox outbox;

    @Inject
    ExpectedGoodsReader(Outbox outbox) {
        this.outbox = outbox;
    }

    /** Empty when there are too many uncertified steps for a prediction. */
    public Optional<Outlook> read(Session session, List<BatchItems> items) {
        List<Outbox.OnTheWay> onTheWay = outbox.onTheirWay(session, items, ON_THE_WAY_MAX);
        if (onTheWay.size() == ON_THE_WAY_MAX) {
            return Optional.empty();
        }
        ExpectedGoods goods =
                new ExpectedGoods(id -> new Units(session).find(id).map(ExpectedGoodsReader::state));
        Set<String> units = new TreeSet<>();
        RunBuffer certified = new RunBuffer(session, RunTable.READ_MODEL);
        certified.preload(items);
        for (BatchItems some : items) {
            for (Run.Span span : Run.Span.of(some)) {
                List<Run> runs = certified.within(some.batch(), span);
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
}
