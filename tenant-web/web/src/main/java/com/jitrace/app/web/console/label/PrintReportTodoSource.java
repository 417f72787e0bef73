package com.jitrace.app.web.console.label;

import com.jitrace.app.goods.printing.PrintOrderViewService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.notification.GoodsNames;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Lists on the home page the print reports that wait for an administrator. */
@Dependent
class PrintReportTodoSource implements TodoSource {
    private final PrintOrderViewService printOrderViewService;
    private final ConsolePageContext consolePageContext;
    private final GoodsNames goodsNames;

    @Inject
    PrintReportTodoSource(
            PrintOrderViewService printOrderViewService, ConsolePageContext consolePageContext, GoodsNames goodsNames) {
        this.goodsNames = goodsNames;
        this.printOrderViewService = printOrderViewService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return who.has(Role.BRAND_ADMIN)
                ? printOrderViewService.toAccept().stream()
                        .map(order -> new Todo(
                                GoodsNames.before(
                                        goodsNames.ofBatch(
                                                who.organisation(), order.ref().value()),
                                        consolePageContext.say(
                                                "print.to-accept", order.ref().value())),
                                "/console/printing.xhtml?id=" + order.id()))
                        .toList()
                : List.of();
    }
}
