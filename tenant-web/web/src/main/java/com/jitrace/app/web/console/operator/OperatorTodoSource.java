package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.BrandApplicationDecisionService;
import com.jitrace.app.governance.PartnerAdmissionApplication;
import com.jitrace.app.governance.PartnerInvitationService;
import com.jitrace.app.governance.UnsignedProposalService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Lists open tasks of operators on each operator's home page, and a brand's own requests to them on the brand's. */
@Dependent
public class OperatorTodoSource implements TodoSource {
    /** Most lines of one kind on the home page; the page of the kind has all. */
    private static final int LINES_MAX = 10;

    private final UnsignedProposalService unsignedProposalService;
    private final BrandApplicationDecisionService brandApplicationDecisionService;
    private final PartnerInvitationService partnerInvitationService;
    private final ConsolePageContext consolePageContext;

    @Inject
    OperatorTodoSource(
            UnsignedProposalService unsignedProposalService,
            BrandApplicationDecisionService brandApplicationDecisionService,
            PartnerInvitationService partnerInvitationService,
            ConsolePageContext consolePageContext) {
        this.unsignedProposalService = unsignedProposalService;
        this.brandApplicationDecisionService = brandApplicationDecisionService;
        this.partnerInvitationService = partnerInvitationService;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (who.has(Role.OPERATOR)) {
            return Stream.of(toSign(), toJudge(), toAdmit())
                    .flatMap(lines -> lines.limit(LINES_MAX))
                    .toList();
        }
        return who.has(Role.BRAND_ADMIN) ? askedFor().limit(LINES_MAX).toList() : List.of();
    }

    private Stream<Todo> toSign() {
        return unsignedProposalService.all().stream()
                .map(one -> new Todo(
                        consolePageContext.say("waiting.sign." + one.kind().name(), one.about()),
                        "/console/proposals.xhtml"));
    }

    private Stream<Todo> toJudge() {
        return brandApplicationDecisionService.open().stream()
                .map(one -> new Todo(
                        consolePageContext.say(
                                one.provedAt() > 0 ? "waiting.application-proved" : "waiting.application",
                                one.displayName()),
                        "/console/applications.xhtml?chosen=" + one.id()));
    }

    private Stream<Todo> toAdmit() {
        return partnerInvitationService.open().stream()
                .filter(one -> one.state() == PartnerAdmissionApplication.State.OPEN)
                .map(one -> new Todo(
                        consolePageContext.say("waiting.partner", one.brand(), one.partner()),
                        "/console/organisations.xhtml"));
    }

    private Stream<Todo> askedFor() {
        return partnerInvitationService.requests().stream()
                .filter(one -> one.state() != PartnerAdmissionApplication.State.ADMITTED)
                .map(one -> new Todo(
                        consolePageContext.say("waiting.own-partner", one.partner()), "/console/partners.xhtml"));
    }
}
