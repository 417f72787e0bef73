package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The stored station of each account; in the caller's transaction. */
@Dependent
class PackingStationRepository {
    private final Session session;

    @Inject
    PackingStationRepository(Session session) {
        this.session = session;
    }

    Optional<PackingStation> lock(String account) {
        return Sql.of("SELECT * FROM packing_station WHERE account_id = ? FOR UPDATE", account)
                .list(session, PackingStationRepository::station)
                .stream()
                .findFirst();
    }

    void store(String account, PackingStation station, long now) {
        PackingStation.Setup setup = station.setup();
        Sql.of(
                        "REPLACE INTO packing_station (account_id, items_per_case, cases_per_pallet, numbered, lot, region, city, awaits, items, made_on, expires_on, best_before, cases, closed, changed_at) VALUES (?)",
                        List.of(
                                account,
                                setup.itemsPerCase(),
                                setup.casesPerPallet(),
                                setup.numbered(),
                                setup.lot(),
                                setup.where().map(PlaceInput::region).orElse(""),
                                setup.where().map(PlaceInput::city).orElse(""),
                                station.awaits().name(),
                                joined(station.items(), Code::value),
                                LotDates.text(station.days().made()),
                                LotDates.text(station.days().expires()),
                                LotDates.text(station.days().bestBefore()),
                                joined(station.cases(), UnitNumber::value),
                                joined(station.closed(), UnitNumber::value),
                                now))
                .execute(session);
    }

    void delete(String account) {
        Sql.of("DELETE FROM packing_station WHERE account_id = ?", account).execute(session);
    }

    private static PackingStation station(ResultSet row) throws SQLException {
        return new PackingStation(
                new PackingStation.Setup(
                        row.getInt("items_per_case"),
                        row.getInt("cases_per_pallet"),
                        row.getBoolean("numbered"),
                        row.getString("lot"),
                        PlaceInput.read(row.getString("region"), row.getString("city"))),
                PackingStation.Awaited.valueOf(row.getString("awaits")),
                split(row.getString("items"), Code::new),
                LotDates.of(row.getString("made_on"), row.getString("expires_on"), row.getString("best_before")),
                split(row.getString("cases"), UnitNumber::new),
                split(row.getString("closed"), UnitNumber::new));
    }

    private static <T> String joined(List<T> values, Function<T, String> text) {
        return values.stream().map(text).collect(Collectors.joining(" "));
    }

    private static <T> List<T> split(String text, Function<String, T> value) {
        return text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(" ")).map(value).toList();
    }
}
