package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.consumer.service.WorkshopSaleReportingService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports the sale of the item in the address. */
@Named
@RequestScoped
public class WorkshopSaleReportingBean {
    private final PlaceForm place = new PlaceForm();
    private String day = "";

    private final WorkshopSaleReportingService workshopSaleReportingService;
    private final MovementResultMessages movementResultMessages;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    WorkshopSaleReportingBean(
            WorkshopSaleReportingService workshopSaleReportingService,
            MovementResultMessages movementResultMessages,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.workshopSaleReportingService = workshopSaleReportingService;
        this.movementResultMessages = movementResultMessages;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String report() {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        } else if (place.where().isEmpty()) {
            return consolePageContext.refuseAt("region", consolePageContext.say("goods.no-region"));
        } else if (day.isEmpty()) {
            return consolePageContext.refuseAt("sold-on", consolePageContext.say(AfterSalesRefusal.SALE_DAY.textKey()));
        }
        Optional<AfterSalesRefusal> refusal = workshopSaleReportingService.report(
                pageAddress.text("code"), place.where().orElseThrow(), LocalDate.parse(day));
        return refusal.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(refusal.get().textKey()))
                : consolePageContext.go(
                        "service?code=" + pageAddress.encoded(pageAddress.text("code")), "service.sale-reported");
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getDay() {
        return day;
    }

    public void setDay(@Nullable String day) {
        this.day = day == null ? "" : day;
    }
}
