package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the table that this package owns. */
@Dependent
class ShopOrderTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("shop_order").exported().deletedAfter(RouteReceipt.KEPT, "created_at"));
    }
}
