package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.registration.SupplierSheetService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The newest sheets of suppliers. */
@Named
@RequestScoped
public class SupplierSheetList {
    private final SupplierSheetService sheets;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<SupplierSheetService.ListedSheet> rows;

    @Inject
    SupplierSheetList(SupplierSheetService sheets, ConsolePageContext consolePageContext) {
        this.sheets = sheets;
        this.consolePageContext = consolePageContext;
    }

    public List<SupplierSheetService.ListedSheet> rows() {
        if (rows == null) {
            rows = sheets.list(0);
        }
        return rows;
    }

    public String sender(SupplierSheetService.ListedSheet row) {
        return row.sheet().orderNumber().isEmpty()
                ? row.sheet().enteredBy()
                : consolePageContext.say("sheet.by-link", row.sheet().orderNumber());
    }
}
