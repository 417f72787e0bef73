package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.RecallOrLiftStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.RefusalReason;

/**
 * Sets and clears the recall flag of a product, lot, batch, unit or of items. Repeating a recall is allowed; lifting one that does not exist is
 * refused.
 */
final class RecallRules {
    private RecallRules() {}

    static void mark(EntryContext at, RecallOrLiftStatement recalling) {
        boolean recalled = recalling instanceof RecallStatement;
        if (recalling.scope() instanceof RecallScope.OfItems scope) {
            LedgerItemStore.known(at, scope.items());
            for (BatchItems some : scope.items()) {
                at.onlyBrand(at.known("batch." + some.batch()).text("brand"), "batch " + some.batch());
            }
            LedgerItemStore.change(at, scope.items(), item -> {
                unless(recalled || item.recalled(), RefusalReason.STATE, () -> "an item is not recalled");
                return item.flagged(EntryContext.RECALLED, recalled);
            });
            return;
        }
        if (recalling.scope() instanceof RecallScope.OfUnit scope) {
            markUnit(at, LedgerUnit.known(at, scope.unit()), recalled);
            return;
        }
        String key;
        String brand;
        if (recalling.scope() instanceof RecallScope.OfLot lot) {
            key = "lot." + lot.lot();
            brand = at.known("product." + at.known(key).text("product")).text("brand");
        } else if (recalling.scope() instanceof RecallScope.OfProduct product) {
            key = "product." + product.product();
            brand = at.known(key).text("brand");
        } else {
            key = "batch." + ((RecallScope.OfBatch) recalling.scope()).batch();
            brand = at.known(key).text("brand");
        }
        at.onlyBrand(brand, key);
        unless(recalled || at.flagged(key), RefusalReason.STATE, () -> key + " is not recalled");
        at.flag(key, recalled);
    }

    /** Only one brand can be concerned: {@link AuthorisationRules#allow} never lets products of two brands into one unit. */
    private static void markUnit(EntryContext at, LedgerUnit unit, boolean recalled) {
        for (String product : unit.products()) {
            at.onlyBrand(at.known("product." + product).text("brand"), "product " + product);
        }
        unless(recalled || unit.recalled(), RefusalReason.STATE, () -> "unit " + unit.id() + " is not recalled");
        unit.flagged(recalled).keep(at);
    }
}
