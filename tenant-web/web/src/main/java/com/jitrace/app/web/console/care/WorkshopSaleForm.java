package com.jitrace.app.web.console.care;

import com.jitrace.app.consumer.service.CareRefusal;
import com.jitrace.app.consumer.service.WorkshopSaleService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports the sale of the item in the address. */
@Named
@RequestScoped
public class WorkshopSaleForm {
    private final PlaceForm place = new PlaceForm();
    private String day = "";

    private final WorkshopSaleService sales;
    private final MovementOutcome outcome;
    private final Here here;
    private final Shell shell;

    @Inject
    WorkshopSaleForm(WorkshopSaleService sales, MovementOutcome outcome, Here here, Shell shell) {
        this.sales = sales;
        this.outcome = outcome;
        this.here = here;
        this.shell = shell;
    }

    public @Nullable String report() {
        if (place.unread()) {
            return outcome.noPlace(place);
        } else if (place.where().isEmpty()) {
            return shell.refuseAt("region", shell.say("goods.no-region"));
        } else if (day.isEmpty()) {
            return shell.refuseAt("sold-on", shell.say(CareRefusal.SALE_DAY.textKey()));
        }
        Optional<CareRefusal> refusal =
                sales.report(here.text("code"), place.where().orElseThrow(), LocalDate.parse(day));
        return refusal.isPresent()
                ? shell.refuse(shell.say(refusal.get().textKey()))
                : shell.go("service?code=" + here.encoded(here.text("code")), "service.sale-reported");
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
