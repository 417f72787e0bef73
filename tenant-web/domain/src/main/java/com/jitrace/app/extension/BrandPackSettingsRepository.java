package com.jitrace.app.extension;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CanonicalValueJson;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Which packs a brand has switched on, and with which settings. */
@Dependent
class BrandPackSettingsRepository {

    private final Session session;

    @Inject
    BrandPackSettingsRepository(Session session) {
        this.session = session;
    }

    List<BrandPackSettings> all() {
        return Sql.of("SELECT pack, enabled, settings, stop_on_failure, goods_released FROM pack_choice")
                .list(
                        session,
                        row -> new BrandPackSettings(
                                row.getString("pack"),
                                row.getBoolean("enabled"),
                                CanonicalValueJson.read(row.getString("settings")),
                                row.getBoolean("stop_on_failure"),
                                row.getBoolean("goods_released")));
    }

    void store(BrandPackSettings choice) {
        Sql.insert(
                session,
                "INSERT INTO pack_choice (pack, enabled, settings, stop_on_failure)",
                List.of(List.of(
                        choice.pack(),
                        choice.enabled(),
                        CanonicalValueJson.json(choice.settings()).toString(),
                        choice.stopOnFailure())),
                " ON DUPLICATE KEY UPDATE enabled = VALUES(enabled), settings = VALUES(settings), stop_on_failure = VALUES(stop_on_failure),"
                        + " goods_released = goods_released AND NOT VALUES(enabled)");
    }

    /** It changes nothing for a pack that is on. */
    void releaseGoods(String pack) {
        Sql.of("UPDATE pack_choice SET goods_released = 1 WHERE pack = ? AND enabled = 0", pack)
                .execute(session);
    }
}
