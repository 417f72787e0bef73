package com.jitrace.app.web.console.market;

import com.jitrace.app.goods.arrival.LotReceiverQueries;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Navigation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Who received the lot in the address; nothing for people who do not belong to its brand. */
@Named
@RequestScoped
public class LotReceiversView {
    private @Nullable List<LotReceiverQueries.LotShipment> shipments;

    private final LotReceiverQueries lotReceiverQueries;
    private final Navigation navigation;
    private final Here here;

    @Inject
    LotReceiversView(LotReceiverQueries lotReceiverQueries, Navigation navigation, Here here) {
        this.lotReceiverQueries = lotReceiverQueries;
        this.navigation = navigation;
        this.here = here;
    }

    public List<LotReceiverQueries.LotShipment> shipments() {
        if (shipments == null) {
            shipments = navigation.allows("alerts") && !here.text("of").isEmpty()
                    ? lotReceiverQueries.of(here.text("of"))
                    : List.of();
        }
        return shipments;
    }

    /** Links name a lot by its id. Only for a lot with shipments. */
    public String label() {
        return lotReceiverQueries.label(here.text("of")).orElse(here.text("of"));
    }

    public boolean isCut() {
        return shipments().size() == LotReceiverQueries.SHIPMENTS_MAX;
    }
}
