package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.purchasing.SupplierRatingFigures;
import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The numbers of each part number and supplier. */
@Named
@RequestScoped
public class SupplierRatingsPage {
    private @Nullable List<SupplierRatingFigures> rows;

    private @Nullable List<SupplierRatingQueries.RefusedPiece> refused;
    private final SupplierRatingQueries supplierRatingQueries;
    private final PageAddress pageAddress;

    @Inject
    SupplierRatingsPage(SupplierRatingQueries supplierRatingQueries, PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.supplierRatingQueries = supplierRatingQueries;
    }

    public List<SupplierRatingFigures> rows() {
        if (rows == null) {
            rows = supplierRatingQueries.all();
        }
        return rows;
    }

    /** The part number and supplier whose refused pieces the address asks for, or "". */
    public String chosen() {
        return rows().stream()
                .filter(one -> one.key().equals(pageAddress.text("refused")))
                .map(one -> one.part() + " · " + one.partner())
                .findFirst()
                .orElse("");
    }

    public List<SupplierRatingQueries.RefusedPiece> refused() {
        if (refused == null) {
            refused = supplierRatingQueries.refused(pageAddress.text("refused"));
        }
        return refused;
    }

    public boolean isCut() {
        return refused().size() == SupplierRatingQueries.REFUSED_PIECES_MAX;
    }

    public String score(SupplierRatingFigures figures) {
        return figures.score().map(String::valueOf).orElse("–");
    }
}
