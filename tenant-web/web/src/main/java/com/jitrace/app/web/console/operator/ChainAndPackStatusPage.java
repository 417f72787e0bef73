package com.jitrace.app.web.console.operator;

import com.jitrace.app.extension.IndustryPackRunner;
import com.jitrace.app.extension.InstalledPackRegistry;
import com.jitrace.app.extension.LauncherPluginResults;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainHead;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;

/** Shows the state of the chain on this node, and the industry packs. */
@Named
@RequestScoped
public class ChainAndPackStatusPage {
    private final ChainGateway chain;
    private final InstalledPackRegistry installedPackRegistry;
    private final IndustryPackRunner industryPackRunner;
    private final LauncherPluginResults report;
    private final ConsolePageContext consolePageContext;

    @Inject
    ChainAndPackStatusPage(
            ChainGateway chain,
            InstalledPackRegistry installedPackRegistry,
            IndustryPackRunner industryPackRunner,
            LauncherPluginResults report,
            ConsolePageContext consolePageContext) {
        this.industryPackRunner = industryPackRunner;
        this.chain = chain;
        this.installedPackRegistry = installedPackRegistry;
        this.report = report;
        this.consolePageContext = consolePageContext;
    }

    public record Fact(String id, String label, String value) {}

    /** An accepted industry pack. */
    public record Pack(String id, String name, String version) {}

    public List<Fact> chain() {
        ChainHead head = chain.head();
        return List.of(
                fact("origin", chain.genesis().origin()),
                fact("height", String.valueOf(head.height())),
                fact("size", String.valueOf(head.size())),
                fact("time", head.time() == 0 ? "—" : consolePageContext.minute(head.time())),
                fact("doubt", head.haltReason().orElseGet(() -> consolePageContext.say("platform.sound"))));
    }

    private Fact fact(String id, String value) {
        return new Fact(id, consolePageContext.say("platform." + id), value);
    }

    public List<Pack> packs() {
        return installedPackRegistry.all().stream()
                .map(pack -> new Pack(
                        pack.id(), pack.texts(consolePageContext.locale()).name(), pack.version()))
                .toList();
    }

    public List<IndustryPackRunner.PackFault> faults() {
        return industryPackRunner.faults();
    }

    /** The result for each jar in the plugin folder at this start. */
    public List<LauncherPluginResults.Line> jars() {
        return report.lines();
    }
}
