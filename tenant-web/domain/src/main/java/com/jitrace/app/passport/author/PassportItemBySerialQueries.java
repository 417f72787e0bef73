package com.jitrace.app.passport.author;

import com.jitrace.app.passport.version.PassportVersionRepository;
import com.jitrace.app.supply.part.PartRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds items by the serials that their parts or passports name. */
@Dependent
class PassportItemBySerialQueries {
    record NumberedItem(String serial, String ref, int itemIndex) {}

    private final Session session;

    @Inject
    PassportItemBySerialQueries(Session session) {
        this.session = session;
    }

    List<NumberedItem> partsWithSerials(List<String> serials) {
        return PartRepository.withSerials(serials).list(session, NumberedItem.class);
    }

    List<NumberedItem> passportsWithSerials(List<String> serials) {
        return PassportVersionRepository.withSerials(serials).list(session, NumberedItem.class);
    }
}
