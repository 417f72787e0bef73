package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.upkeep.Term;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;
import java.util.List;

/** Says how long unconfirmed addresses and sent messages are kept. Messages of recalls stay, because the brand counts them. */
@ApplicationScoped
class MessageTerms {
    private static final Duration UNCONFIRMED_KEPT = Duration.ofDays(7);
    private static final Duration MESSAGES_KEPT = Duration.ofDays(90);

    @Produces
    Term ofUnconfirmedAddresses() {
        return new Term("owner_contact", List.of("id"), "created_at", "confirmed = FALSE", UNCONFIRMED_KEPT);
    }

    @Produces
    Term ofMessages() {
        return new Term("owner_message", List.of("id"), "created_at", "kind <> 'RECALL'", MESSAGES_KEPT);
    }

    @Produces
    static FeatureUse useOfOwnerContact() {
        return new FeatureUse(Feature.AFTER_SALES, "SELECT 1 FROM owner_contact");
    }
}
