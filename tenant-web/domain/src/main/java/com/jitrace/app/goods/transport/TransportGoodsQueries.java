package com.jitrace.app.goods.transport;

import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorFactQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** What this package reads from the tables of others. */
@Dependent
class TransportGoodsQueries {

    private final TransportRepository transportRepository;

    @Inject
    TransportGoodsQueries(TransportRepository transportRepository) {
        this.transportRepository = transportRepository;
    }

    void setLink(String id, String token, String party, long until, Grantor maker) {
        transportRepository.set(
                id,
                "token_hash = ?, link_party = ?, link_until = ?, ?",
                Secrets.sha256(token),
                party,
                until,
                GrantorFactQueries.assignments(maker));
    }

    void setLastPosition(Waypoint last, Transport transport, String transportId, int jumpKm, long now) {
        Sql position = last.takenAt() < transport.lastAt()
                ? Sql.of("")
                : Sql.of(
                        ", last_at = ?, last_latitude = ?, last_longitude = ?, last_accuracy = ?",
                        last.takenAt(),
                        last.latitude(),
                        last.longitude(),
                        last.accuracy());
        transportRepository.set(
                transportId,
                "points = ?, jump_km = ?, seal_due = IF(seal_due = 0, ?, seal_due) ?",
                last.number(),
                jumpKm,
                AnchoringWaypoints.nextTime(now),
                position);
    }
}
