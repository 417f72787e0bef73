package com.jitrace.app.web.console.brand;

import com.jitrace.app.supply.purchasing.RatingSuppliers;
import com.jitrace.app.supply.purchasing.SupplyFigures;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The numbers of each part number and supplier. */
@Named
@RequestScoped
public class SuppliersPage {
    private @Nullable List<SupplyFigures> rows;

    private final RatingSuppliers rating;

    @Inject
    SuppliersPage(RatingSuppliers rating) {
        this.rating = rating;
    }

    public List<SupplyFigures> rows() {
        if (rows == null) {
            rows = rating.all();
        }
        return rows;
    }

    public String score(SupplyFigures figures) {
        return figures.score().map(String::valueOf).orElse("–");
    }
}
