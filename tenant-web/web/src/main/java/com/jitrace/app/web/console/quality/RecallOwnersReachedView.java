package com.jitrace.app.web.console.quality;

import com.jitrace.app.consumer.message.RecallOwnerCounts;
import com.jitrace.app.consumer.message.RecallOwnersReachedService;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How many owners the recall in the address has reached. */
@Named
@RequestScoped
public class RecallOwnersReachedView {
    private final RecallOwnersReachedService recallOwnersReachedService;
    private final PageAddress pageAddress;
    private @Nullable List<RecallOwnerCounts> opened;

    @Inject
    RecallOwnersReachedView(RecallOwnersReachedService recallOwnersReachedService, PageAddress pageAddress) {
        this.recallOwnersReachedService = recallOwnersReachedService;
        this.pageAddress = pageAddress;
    }

    public List<RecallOwnerCounts> opened() {
        if (opened == null) {
            opened = recallOwnersReachedService.count(pageAddress.number("id", -1)).stream()
                    .toList();
        }
        return opened;
    }
}
