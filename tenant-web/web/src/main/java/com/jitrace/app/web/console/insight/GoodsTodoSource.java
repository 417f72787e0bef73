package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.receiving.GateFeedbackService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Navigation;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lists on the home page: goods to receive, goods that are late, and parts that a customer's gate did not accept. */
@Dependent
class GoodsTodoSource implements TodoSource {
    private static final Duration REFUSALS_SHOWN_FOR = Duration.ofDays(7);

    private final GoodsListQueries goodsListQueries;
    private final PartnerBrandsOverviewPage partnerBrandsOverviewPage;
    private final Navigation navigation;
    private final Clock clock;
    private final ConsolePageContext consolePageContext;

    @Inject
    GoodsTodoSource(
            GoodsListQueries goodsListQueries,
            PartnerBrandsOverviewPage partnerBrandsOverviewPage,
            Navigation navigation,
            Clock clock,
            ConsolePageContext consolePageContext) {
        this.goodsListQueries = goodsListQueries;
        this.partnerBrandsOverviewPage = partnerBrandsOverviewPage;
        this.navigation = navigation;
        this.clock = clock;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        if (navigation.allows("goods")) {
            add(
                    all,
                    "home.receive",
                    goodsListQueries.items(GoodsFilter.of(GoodsFilter.Stage.INCOMING)),
                    "/console/incoming.xhtml");
            add(
                    all,
                    "home.late",
                    goodsListQueries.items(GoodsFilter.of(GoodsFilter.Stage.LATE)),
                    "/console/goods.xhtml?state=late");
        }
        if (who.has(Role.SUPPLIER)) {
            long refused = partnerBrandsOverviewPage.answers().stream()
                    .filter(one -> one.decision() != GateVerdictKind.ACCEPT
                            && clock.millis() - one.at() < REFUSALS_SHOWN_FOR.toMillis())
                    .mapToLong(GateFeedbackService.GateAnswer::parts)
                    .sum();
            add(all, "home.not-accepted", refused, "/console/deliveries.xhtml");
        }
        return all;
    }

    private void add(List<Todo> all, String key, long items, String link) {
        if (items > 0) {
            all.add(new Todo(consolePageContext.say(key, items), link));
        }
    }
}
