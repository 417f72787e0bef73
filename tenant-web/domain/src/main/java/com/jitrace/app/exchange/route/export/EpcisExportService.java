package com.jitrace.app.exchange.route.export;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisSyntax;
import com.jitrace.app.exchange.epcis.query.NewEpcisEventFinder;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The organisation's new events as an EPCIS document. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisExportService {
    private final UnitOfWork unitOfWork;
    private final NewEpcisEventFinder newEpcisEventFinder;

    @Inject
    EpcisExportService(UnitOfWork unitOfWork, NewEpcisEventFinder newEpcisEventFinder) {
        this.unitOfWork = unitOfWork;
        this.newEpcisEventFinder = newEpcisEventFinder;
    }

    Optional<OutgoingFile.Next> after(String keyId, String cursor, String format) {
        NewEpcisEventFinder.Found found = newEpcisEventFinder.after(
                unitOfWork.user().organisation(), keyId, cursor.isEmpty() ? 0 : Long.parseLong(cursor), Map.of());
        if (found.events().isEmpty()) {
            return Optional.empty();
        }
        String document = new EpcisDocumentWriter(
                        format.equals("xml") ? EpcisSyntax.XML : EpcisSyntax.JSON, false, unitOfWork.now())
                .document(found.events());
        return Optional.of(new OutgoingFile.Next(
                new OutgoingFile("epcis." + format, found.events().size(), document.getBytes(StandardCharsets.UTF_8)),
                String.valueOf(found.cursor()),
                !found.complete()));
    }
}
