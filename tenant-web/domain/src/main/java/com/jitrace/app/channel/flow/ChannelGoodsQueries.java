package com.jitrace.app.channel.flow;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class ChannelGoodsQueries {
    private static final int CHOICES_MAX = 10_000;

    private final Session session;

    @Inject
    ChannelGoodsQueries(Session session) {
        this.session = session;
    }

    List<ReadingChannels.Subject> subjects(String table, String id, String checked, String chosen) {
        return Sql.of(
                        "SELECT " + id + ", name FROM " + table + " WHERE " + id + " IN (?) OR " + id + " = ? ORDER BY "
                                + id + " = ? DESC, name LIMIT ?",
                        Sql.of(checked).texts(session),
                        Sql.ascii(chosen),
                        Sql.ascii(chosen),
                        CHOICES_MAX)
                .list(session, row -> new ReadingChannels.Subject(row.getString(1), row.getString(2)));
    }
}
