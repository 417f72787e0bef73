package com.jitrace.app.channel.flow;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The products and partners by which checks can be filtered. */
@Dependent
class ChannelFilterOptionQueries {
    private static final int CHOICES_MAX = 10_000;

    private final Session session;

    @Inject
    ChannelFilterOptionQueries(Session session) {
        this.session = session;
    }

    /** The chosen one first, then by name. */
    List<ChannelViewService.Subject> checkedProducts(String chosen) {
        return subjects("product", "id", Sql.of("SELECT DISTINCT product_id FROM check_day"), chosen);
    }

    /** The chosen one first, then by name. */
    List<ChannelViewService.Subject> sightedPartners(String chosen) {
        return subjects("partner", "party_id", Sql.of("SELECT DISTINCT holder FROM item_sighting"), chosen);
    }

    private List<ChannelViewService.Subject> subjects(String table, String id, Sql checked, String chosen) {
        return Sql.of(
                        "SELECT " + id + ", name FROM " + table + " WHERE " + id + " IN (?) OR " + id + " = ? ORDER BY "
                                + id + " = ? DESC, name LIMIT ?",
                        checked.texts(session),
                        Sql.ascii(chosen),
                        Sql.ascii(chosen),
                        CHOICES_MAX)
                .list(session, row -> new ChannelViewService.Subject(row.getString(id), row.getString("name")));
    }
}
