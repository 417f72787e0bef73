package com.jitrace.app.web.console.manufacturer;

import com.jitrace.app.supply.purchasing.RatingSuppliers;
import com.jitrace.app.supply.purchasing.SupplyFigures;
import com.jitrace.app.web.console.layout.Here;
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

    private @Nullable List<RatingSuppliers.RefusedPiece> refused;
    private final RatingSuppliers rating;
    private final Here here;

    @Inject
    SuppliersPage(RatingSuppliers rating, Here here) {
        this.here = here;
        this.rating = rating;
    }

    public List<SupplyFigures> rows() {
        if (rows == null) {
            rows = rating.all();
        }
        return rows;
    }

    /** The part number and supplier whose refused pieces the address asks for, or "". */
    public String chosen() {
        return rows().stream()
                .filter(one -> one.key().equals(here.text("refused")))
                .map(one -> one.part() + " · " + one.partner())
                .findFirst()
                .orElse("");
    }

    public List<RatingSuppliers.RefusedPiece> refused() {
        if (refused == null) {
            refused = rating.refused(here.text("refused"));
        }
        return refused;
    }

    public boolean isCut() {
        return refused().size() == RatingSuppliers.REFUSED_PIECES_MAX;
    }

    public String score(SupplyFigures figures) {
        return figures.score().map(String::valueOf).orElse("–");
    }
}
