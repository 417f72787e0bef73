package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.hibernate.Session;

/** Reads and writes the table {@code route_file} in the open database. */
@Dependent
class OutgoingRouteFileRepository {

    private final Session session;
    private final StoredFileRepository storedFileRepository;

    @Inject
    OutgoingRouteFileRepository(Session session, StoredFileRepository storedFileRepository) {
        this.session = session;
        this.storedFileRepository = storedFileRepository;
    }

    Optional<OutgoingFile> undelivered(IntegrationRoute route) {
        return storedFileRepository
                .find(StoredFileKind.ROUTE_FILE, route.id())
                .flatMap(packed -> Sql.of("SELECT name, count FROM route_file WHERE route_id = ?", route.id())
                        .first(
                                session,
                                row -> new OutgoingFile(row.getString("name"), row.getInt("count"), unpacked(packed))));
    }

    void keep(OutgoingFile file, IntegrationRoute route) {
        Sql.of("INSERT INTO route_file (route_id, name, count) VALUES (?, ?, ?)", route.id(), file.name(), file.count())
                .execute(session);
        storedFileRepository.add(StoredFileKind.ROUTE_FILE, route.id(), file.packed());
    }

    /** Leaves a later file of the route alone. */
    void forget(OutgoingFile file, IntegrationRoute route) {
        if (Sql.of("DELETE FROM route_file WHERE route_id = ? AND name = ?", route.id(), file.name())
                        .update(session)
                > 0) {
            storedFileRepository.release(StoredFileKind.ROUTE_FILE, List.of(route.id()));
        }
    }

    private static byte[] unpacked(byte[] packed) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
