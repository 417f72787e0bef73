package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Organisation;
import java.util.List;

/**
 * A brand of the demo with its one product.
 *
 * @param rows of its items: number, GTIN, code, link
 */
record DemoTier(Organisation brand, String login, Product product, BatchRef batch, List<String[]> rows) {
    List<String> codes() {
        return rows.stream().map(row -> row[2]).toList();
    }
}
