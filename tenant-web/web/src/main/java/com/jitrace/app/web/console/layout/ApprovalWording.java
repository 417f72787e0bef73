package com.jitrace.app.web.console.layout;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.notification.GoodsNames;
import com.jitrace.app.supply.recall.RecalledProductNames;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts requests for approval into words. Their subjects name goods as programs do. */
@Named
@RequestScoped
public class ApprovalWording {

    private static final int PRODUCTS_NAMED_MAX = 3;
    private static final Set<String> OF_A_BATCH = Set.of("codes.export", "codes.tags", "labels.print");

    private final RecalledProductNames recalledProductNames;
    private final ConsolePageContext consolePageContext;
    private final GoodsNames goodsNames;
    private final CurrentUser user;

    @Inject
    ApprovalWording(
            RecalledProductNames recalledProductNames,
            ConsolePageContext consolePageContext,
            GoodsNames goodsNames,
            CurrentUser user) {
        this.goodsNames = goodsNames;
        this.user = user;
        this.recalledProductNames = recalledProductNames;
        this.consolePageContext = consolePageContext;
    }

    /** What a request asks for. */
    public String asked(ApprovalRequest request) {
        Object[] words = request.words();
        words[0] = request.kind().equals("receiving.override")
                ? consolePageContext.items(request.subject())
                : withProducts(request.subject(), recalledProductNames.read(request));
        String goods = OF_A_BATCH.contains(request.kind())
                ? goodsNames.ofBatch(user.required().organisation(), request.subject())
                : "";
        return GoodsNames.before(goods, consolePageContext.say(request.textKey(), words));
    }

    /** Like "7F3KQ 1–2 · City e-bike C1". */
    public String withProducts(String subject, List<String> products) {
        if (products.isEmpty() || products.equals(List.of(subject))) {
            return subject;
        }
        String named = products.stream().limit(PRODUCTS_NAMED_MAX).collect(Collectors.joining("; "));
        int more = products.size() - PRODUCTS_NAMED_MAX;
        return subject + " · " + (more > 0 ? consolePageContext.say("insight.and-more", named, more) : named);
    }
}
