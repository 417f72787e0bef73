package com.jitrace.app.web.console.quality;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.custody.RecalledGoodsService;
import com.jitrace.app.goods.custody.RecalledItemFinder;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists recalls of other brands' goods that this organisation holds, first on the home page. */
@Dependent
public class RecalledGoodsTodoSource implements TodoSource {
    private record Notice(OrganisationId brand, ProductId product, RecalledItemFinder.Words words) {}

    private final RecalledGoodsService recalledGoodsService;
    private final ProductCatalogue productCatalogue;
    private final ConsolePageContext consolePageContext;

    @Inject
    RecalledGoodsTodoSource(
            RecalledGoodsService recalledGoodsService,
            ProductCatalogue productCatalogue,
            ConsolePageContext consolePageContext) {
        this.recalledGoodsService = recalledGoodsService;
        this.productCatalogue = productCatalogue;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        boolean partner = who.has(Role.DISTRIBUTOR) || who.has(Role.SUPPLIER);
        if (!partner && !who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER)) {
            return List.of();
        }
        Map<Notice, Integer> notices = new LinkedHashMap<>();
        recalledGoodsService.ofOthers().stream()
                .filter(goods -> goods.inHand() > 0)
                .forEach(goods -> notices.merge(
                        new Notice(goods.brand(), goods.productId(), goods.words()), goods.inHand(), Integer::sum));
        return notices.entrySet().stream()
                .map(one -> new Todo(
                        sentence(one.getKey(), one.getValue()),
                        partner ? "/console/questions.xhtml" : "/console/goods.xhtml",
                        true))
                .toList();
    }

    private String sentence(Notice notice, int items) {
        String product = productCatalogue
                .find(notice.brand(), notice.product())
                .map(Product::name)
                .orElse("");
        return consolePageContext.say(
                "home.recalled",
                items,
                product,
                notice.words().reason(),
                notice.words().remedy());
    }
}
