package com.jitrace.app.web.console.operator;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.chainstatus.NetworkStatusService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.LeaderFault;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** Tells operators which leading validators the others have put out: on the page Network, and for a week on the home page. */
@Named
@RequestScoped
public class ShunnedLeaderWarnings implements TodoSource {
    private static final Duration ON_HOME_PAGE = Duration.ofDays(7);

    private final NetworkStatusService networkStatusService;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    ShunnedLeaderWarnings(
            NetworkStatusService networkStatusService, ConsolePageContext consolePageContext, Clock clock) {
        this.networkStatusService = networkStatusService;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    /** The newest first. */
    public List<String> all() {
        return networkStatusService.now().shunned().stream().map(this::sentence).toList();
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.OPERATOR)) {
            return List.of();
        }
        return networkStatusService.now().shunned().stream()
                .filter(leader -> clock.millis() - leader.time() < ON_HOME_PAGE.toMillis())
                .map(leader -> new Todo(
                        sentence(leader),
                        "/console/network.xhtml",
                        leader.barred() || leader.fault() != LeaderFault.BATCH_LEFT_OUT))
                .toList();
    }

    private String sentence(ChainNetworkStatus.Shunned leader) {
        return consolePageContext.say(
                "network.shunned." + leader.fault().code(),
                leader.validator(),
                consolePageContext.minute(leader.time()));
    }
}
