package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Goods;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class ReceivingQueries {
    record Making(int first, int last, String author, String act, String region, long time) {
        /** The entry's place is that of its signer. */
        Making by(String maker) {
            return new Making(first, last, maker, act, "", time);
        }
    }

    private final Session session;
    private final ReceivingGateRepository receivingGateRepository;

    @Inject
    ReceivingQueries(Session session, ReceivingGateRepository receivingGateRepository) {
        this.session = session;
        this.receivingGateRepository = receivingGateRepository;
    }

    /** The gate, under {@link #lock}; empty when there is no such gate or it is closed. */
    Optional<ReceivingGate> lockGate(String gate) {
        receivingGateRepository.lockAll();
        return gate.matches("[0-9a-f]{32}")
                ? Optional.ofNullable(session.find(ReceivingGate.class, gate)).filter(found -> !found.isClosed())
                : Optional.empty();
    }

    /** Empty when there is no such gate or nothing to move. */
    Optional<GateMovement> movementAt(String gate, Act act, Goods goods, List<KnownPart> parts) {
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(session.find(ReceivingGate.class, Sql.ascii(gate)))
                        .map(found -> new GateMovement(act, found.region(), goods, parts));
    }

    List<Making> makings(String ref, int last, int first) {
        return Sql.of(
                        "SELECT first_index, last_index, author, act, region, block_time FROM rm_event WHERE ref = ? AND act IN ('commission', 'release')"
                                + " AND first_index <= ? AND last_index >= ? ORDER BY leaf_index",
                        ref,
                        last,
                        first)
                .list(
                        session,
                        row -> new Making(
                                row.getInt("first_index"),
                                row.getInt("last_index"),
                                row.getString("author"),
                                row.getString("act"),
                                row.getString("region"),
                                row.getLong("block_time")));
    }

    void flush() {
        session.flush();
    }

    void readOnly() {
        session.setDefaultReadOnly(true);
    }
}
