package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class CatalogueTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("applicant_product"),
                DatabaseTable.ofOrganisation("brand_colour").exported().versioned(),
                DatabaseTable.ofOrganisation("brand_words").exported().versioned(),
                DatabaseTable.ofOrganisation("product").exported().versioned(),
                DatabaseTable.ofOrganisation("product_draft").exported(),
                DatabaseTable.ofOrganisation("product_version").exported());
    }
}
