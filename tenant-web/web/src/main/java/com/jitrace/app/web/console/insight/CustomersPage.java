package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.ListingRights;
import com.jitrace.app.supply.receiving.ReadingGateAnswers;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a partner learns from its brands: what it may do, and what their gates decided. */
@Named
@RequestScoped
public class CustomersPage {
    private final ListingRights listing;
    private final ReadingGateAnswers gates;
    private @Nullable List<ListingRights.Right> rights;
    private @Nullable List<ReadingGateAnswers.GateAnswer> answers;

    @Inject
    CustomersPage(ListingRights listing, ReadingGateAnswers gates) {
        this.listing = listing;
        this.gates = gates;
    }

    public List<ListingRights.Right> rights(String party) {
        if (rights == null) {
            rights = listing.all();
        }
        return rights.stream()
                .filter(right -> right.authorisation().toParty().equals(party))
                .toList();
    }

    public List<ReadingGateAnswers.GateAnswer> answers() {
        if (answers == null) {
            answers = gates.newest();
        }
        return answers;
    }
}
