package com.jitrace.app.web.console.market;

import com.jitrace.app.goods.arrival.LotReceiverQueries;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.PageAddress;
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
    private final PageAddress pageAddress;

    @Inject
    LotReceiversView(LotReceiverQueries lotReceiverQueries, Navigation navigation, PageAddress pageAddress) {
        this.lotReceiverQueries = lotReceiverQueries;
        this.navigation = navigation;
        this.pageAddress = pageAddress;
    }

    public List<LotReceiverQueries.LotShipment> shipments() {
        if (shipments == null) {
            shipments = navigation.allows("alerts") && !pageAddress.text("of").isEmpty()
                    ? lotReceiverQueries.of(pageAddress.text("of"))
                    : List.of();
        }
        return shipments;
    }

    /** Links name a lot by its id. Only for a lot with shipments. */
    public String label() {
        return lotReceiverQueries.label(pageAddress.text("of")).orElse(pageAddress.text("of"));
    }

    public boolean isCut() {
        return shipments().size() == LotReceiverQueries.SHIPMENTS_MAX;
    }
}
