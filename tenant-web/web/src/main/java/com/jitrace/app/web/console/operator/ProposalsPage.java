package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.BrandAdminInvitationService;
import com.jitrace.app.governance.GovernanceProposal;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.governance.ValidatorChangeService;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Proposals that several operators must sign. */
@Named
@RequestScoped
public class ProposalsPage {
    private final ProposalService proposalService;
    private final BrandAdminInvitationService brandAdminInvitationService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> all;
    private String chosen = "";
    private String operator = "";
    private String signatures = "";
    private String link = "";
    private String paper = "";

    @Inject
    ProposalsPage(
            ProposalService proposalService,
            BrandAdminInvitationService brandAdminInvitationService,
            ConsolePageContext consolePageContext) {
        this.proposalService = proposalService;
        this.brandAdminInvitationService = brandAdminInvitationService;
        this.consolePageContext = consolePageContext;
    }

    /** @param signable whether this server keeps a key of this person that has not signed it yet */
    public record Row(
            String id,
            String kind,
            String what,
            String about,
            String state,
            String signed,
            String until,
            boolean open,
            boolean signable) {}

    public List<Row> all() {
        if (all == null) {
            Optional<String> signer = proposalService.signer();
            all = proposalService.all().stream()
                    .sorted(Comparator.comparing(view -> !isFirstOfAll(view)))
                    .map(view -> row(view, signer))
                    .toList();
        }
        return all;
    }

    /** The operators' own party must be signed first, because nothing can be sent to the chain before it. */
    private static boolean isFirstOfAll(ProposalService.View view) {
        return view.kind() == GovernanceProposal.Kind.OPERATOR && view.state() == GovernanceProposal.State.OPEN;
    }

    public List<Row> open() {
        return all().stream().filter(Row::open).toList();
    }

    private Row row(ProposalService.View view, Optional<String> signer) {
        return new Row(
                view.id(),
                view.kind().name(),
                consolePageContext.say(
                        ValidatorChangeService.removes(view) ? "proposals.removal" : "proposals.kind." + view.kind()),
                view.about(),
                view.state().name(),
                consolePageContext.say(
                        "proposals.signed", view.signedBy().size(), view.needed(), String.join(", ", view.signedBy())),
                consolePageContext.minute(view.expiresAt()),
                view.state() == GovernanceProposal.State.OPEN,
                signer.filter(name -> !view.signedBy().contains(name)).isPresent());
    }

    public List<String> operators() {
        return proposalService.operators();
    }

    public @Nullable String approve(String id) {
        return told(proposalService.approve(id));
    }

    public @Nullable String approveOffline() {
        return told(proposalService.approveOffline(chosen, operator, signatures));
    }

    public @Nullable String decline(String id) {
        return told(proposalService.decline(id));
    }

    /** Shows the text for signing offline. */
    public @Nullable String show(String id) {
        paper = proposalService.toSign(id).orElse("");
        return null;
    }

    public @Nullable String inviteAgain(String id) {
        Optional<String> token = brandAdminInvitationService.inviteAgain(id);
        link = token.map(this::address).orElse("");
        return token.isPresent()
                ? null
                : consolePageContext.refuse(consolePageContext.say("proposals.nobody-to-invite"));
    }

    private @Nullable String told(ProposalService.Outcome outcome) {
        if (outcome instanceof ProposalService.Stands stands) {
            all = null;
            link = stands.invitation().map(this::address).orElse("");
            String state = "proposals.now." + stands.proposal().state().name();
            return link.isEmpty()
                    ? consolePageContext.go(
                            "proposals", state, stands.proposal().about())
                    : null;
        }
        return consolePageContext.refuse(consolePageContext.say(((ProposalService.NotTaken) outcome).code()));
    }

    private String address(String token) {
        return consolePageContext.site() + SecretLinkPurpose.INVITATION.address(token);
    }

    /** The link for a new brand's first administrator; shown only in this answer. */
    public String link() {
        return link;
    }

    /** The text for signing offline; "" unless it was requested. */
    public String paper() {
        return paper;
    }

    public String getChosen() {
        return chosen;
    }

    public void setChosen(@Nullable String chosen) {
        this.chosen = chosen == null ? "" : chosen;
    }

    public String getOperator() {
        return operator;
    }

    public void setOperator(@Nullable String operator) {
        this.operator = operator == null ? "" : operator;
    }

    public String getSignatures() {
        return signatures;
    }

    public void setSignatures(@Nullable String signatures) {
        this.signatures = signatures == null ? "" : signatures;
    }
}
