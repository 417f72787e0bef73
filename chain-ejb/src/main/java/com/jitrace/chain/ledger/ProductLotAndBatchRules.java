package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.ItemMerkleTree;
import java.util.List;

/** Products, lots and batches of codes that a brand registers. */
final class ProductLotAndBatchRules {
    private ProductLotAndBatchRules() {}

    static void describe(EntryContext at, ProductStatement product) {
        String key = "product." + product.product();
        product.gtin()
                .ifPresent(gtin -> at.state()
                        .value("gtin." + gtin)
                        .ifPresent(owner -> unless(
                                owner.text("product").equals(product.product()),
                                RefusalReason.EXISTS,
                                () -> "this GTIN belongs to another product")));
        unless(
                at.known("party." + at.author()).text("kind").equals("brand"),
                RefusalReason.NOT_AUTHORISED,
                () -> "only brands have products");
        CanonicalJson before = at.state().value(key).orElse(CanonicalJson.EMPTY);
        before.optionalText("brand").ifPresent(brand -> at.onlyBrand(brand, key));
        at.state()
                .put(
                        key,
                        before.with("brand", at.author())
                                .with("f", before.texts("f"))
                                .withText("gtinCommit", product.gtinCommit())
                                .with("sheet", product.sheet()));
        product.gtin()
                .ifPresent(
                        gtin -> at.state().put("gtin." + gtin, CanonicalJson.EMPTY.with("product", product.product())));
    }

    static void open(EntryContext at, LotStatement lot) {
        at.fresh("lot." + lot.lot());
        CanonicalJson product = at.known("product." + lot.product());
        at.onlyBrand(product.text("brand"), "product " + lot.product());
        at.state()
                .put(
                        "lot." + lot.lot(),
                        CanonicalJson.EMPTY.with("f", List.of()).with("product", lot.product()));
    }

    static void issue(EntryContext at, IssueCodesStatement issue) {
        String licenceKey = "licence." + issue.licence();
        at.fresh("batch." + issue.batch());
        CanonicalJson product = at.known("product." + issue.product());
        CanonicalJson licence = at.known(licenceKey);
        at.onlyBrand(issue.brand(), "brand " + issue.brand());
        at.onlyBrand(product.text("brand"), "product " + issue.product());
        unless(
                licence.text("brand").equals(at.author()),
                RefusalReason.LICENCE,
                () -> licenceKey + " is another brand's");
        unless(at.time() <= licence.whole("until"), RefusalReason.LICENCE, () -> licenceKey + " has run out of time");
        long issued = licence.whole("issued") + issue.count();
        unless(
                issued <= licence.whole("granted"),
                RefusalReason.LICENCE_EXCEEDED,
                () -> issued + " codes of " + licence.whole("granted"));
        ItemMerkleTree.Written items = ItemMerkleTree.fresh(
                issue.batch(), issue.count(), LedgerItem.issued().canonical());
        at.state().put(items);
        at.state().put(licenceKey, licence.with("issued", issued));
        at.state()
                .put(
                        "batch." + issue.batch(),
                        CanonicalJson.EMPTY
                                .with("brand", issue.brand())
                                .with("count", issue.count())
                                .with("f", List.of())
                                .with("items", items.root().hex())
                                .with("licence", issue.licence())
                                .with("product", issue.product())
                                .with("root", issue.root()));
    }
}
