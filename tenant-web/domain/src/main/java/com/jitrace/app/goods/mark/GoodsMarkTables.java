package com.jitrace.app.goods.mark;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class GoodsMarkTables implements TableOwner {

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("goods_mark").exported().versioned(),
                DatabaseTable.ofOrganisation("goods_mark_item").exported().versioned());
    }
}
