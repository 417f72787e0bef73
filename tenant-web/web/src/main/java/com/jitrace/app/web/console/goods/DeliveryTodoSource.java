package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.delivery.DamagedOrMissingPieces;
import com.jitrace.app.goods.delivery.DeliveryDiscrepancyDecision;
import com.jitrace.app.goods.delivery.DiscrepancySettlementService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists damaged and missing pieces on the home page: for the sender until the case is closed, for the receiver when the sender wants them back. */
@Dependent
class DeliveryTodoSource implements TodoSource {
    private static final String LIST = "/console/incoming.xhtml#reports";

    private final DiscrepancySettlementService discrepancySettlementService;
    private final DisplayNameLookup displayNameLookup;
    private final ConsolePageContext consolePageContext;

    @Inject
    DeliveryTodoSource(
            DiscrepancySettlementService discrepancySettlementService,
            DisplayNameLookup displayNameLookup,
            ConsolePageContext consolePageContext) {
        this.discrepancySettlementService = discrepancySettlementService;
        this.displayNameLookup = displayNameLookup;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER) && !who.has(Role.DISTRIBUTOR)) {
            return List.of();
        }
        Map<String, Integer> pieces = discrepancySettlementService.newest().stream()
                .filter(line -> line.state().isOpen())
                .filter(line -> line.byUs()
                        || line.askedBack() && line.decisions().contains(DeliveryDiscrepancyDecision.SEND_BACK))
                .collect(Collectors.groupingBy(
                        line -> key(line) + " " + line.partner(),
                        TreeMap::new,
                        Collectors.summingInt(DamagedOrMissingPieces::count)));
        return pieces.entrySet().stream()
                .map(one -> {
                    String[] named = one.getKey().split(" ");
                    return new Todo(
                            consolePageContext.say(
                                    named[0], one.getValue(), displayNameLookup.party(new PartyId(named[1]))),
                            LIST,
                            true);
                })
                .toList();
    }

    private static String key(DamagedOrMissingPieces line) {
        return line.byUs() ? "delivery.home." + line.kind() : "delivery.home.asked";
    }
}
