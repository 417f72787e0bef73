package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerDetailsService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes the name and the details of the partner in the address. */
@Named
@RequestScoped
public class PartnerDetailsBean {
    private final PartnerDetailsService service;
    private final SaveResultMessages saveResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final PartnerDetailsFields details = new PartnerDetailsFields();
    private String name = "";

    @Inject
    PartnerDetailsBean(
            PartnerDetailsService service,
            SaveResultMessages saveResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.service = service;
        this.saveResultMessages = saveResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        service.find(new PartyId(pageAddress.text("partner"))).ifPresent(stored -> {
            name = stored.name();
            details.show(stored.details());
        });
    }

    public @Nullable String save() {
        Optional<List<FieldFault>> faults =
                service.change(new PartyId(pageAddress.text("partner")), name, details.details());
        return faults.isPresent()
                ? saveResultMessages.tell(pageAddress.again(), "partners.details-saved", faults.get())
                : consolePageContext.refuse(consolePageContext.say("tiers.unknown"));
    }

    public PartnerDetailsFields getDetails() {
        return details;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }
}
