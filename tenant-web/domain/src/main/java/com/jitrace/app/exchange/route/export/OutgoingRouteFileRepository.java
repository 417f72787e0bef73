package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.hibernate.Session;

/** Reads and writes the table {@code route_file} in the open database. */
@Dependent
class OutgoingRouteFileRepository {

    private final Session session;

    @Inject
    OutgoingRouteFileRepository(Session session) {
        this.session = session;
    }

    Optional<OutgoingFile> undelivered(IntegrationRoute route) {
        return Sql.of("SELECT name, count, content FROM route_file WHERE route_id = ?", route.id())
                .list(
                        session,
                        row -> new OutgoingFile(
                                row.getString("name"), row.getInt("count"), unpacked(row.getBytes("content"))))
                .stream()
                .findFirst();
    }

    void keep(OutgoingFile file, IntegrationRoute route) {
        Sql.of(
                        "INSERT INTO route_file (route_id, name, count, content) VALUES (?, ?, ?, ?)",
                        route.id(),
                        file.name(),
                        file.count(),
                        file.packed())
                .execute(session);
    }

    void forget(OutgoingFile file, IntegrationRoute route) {
        Sql.of("DELETE FROM route_file WHERE route_id = ? AND name = ?", route.id(), file.name())
                .execute(session);
    }

    private static byte[] unpacked(byte[] packed) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
