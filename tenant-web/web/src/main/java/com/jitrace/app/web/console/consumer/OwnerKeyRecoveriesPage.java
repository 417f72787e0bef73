package com.jitrace.app.web.console.consumer;

import com.jitrace.app.consumer.ownership.OwnerKeyRecoveryCase;
import com.jitrace.app.consumer.ownership.OwnerKeyRecoveryDecisionService;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Owners who lost their key and ask the brand for a new one. */
@Named
@RequestScoped
public class OwnerKeyRecoveriesPage implements TodoSource {
    private final OwnerKeyRecoveryDecisionService ownerKeyRecoveryDecisionService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;
    private @Nullable List<OwnerKeyRecoveryDecisionService.CaseFile> all;

    @Inject
    OwnerKeyRecoveriesPage(
            OwnerKeyRecoveryDecisionService ownerKeyRecoveryDecisionService,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.ownerKeyRecoveryDecisionService = ownerKeyRecoveryDecisionService;
        this.consolePageContext = consolePageContext;
    }

    public List<OwnerKeyRecoveryDecisionService.CaseFile> all() {
        if (all == null) {
            all = ownerKeyRecoveryDecisionService.all();
        }
        return all;
    }

    public String product(OwnerKeyRecoveryDecisionService.CaseFile file) {
        return file.item().verdict().productAsReleased().map(ProductData::name).orElse("");
    }

    /** The evidence for or against the request. */
    public String onRecord(OwnerKeyRecoveryDecisionService.CaseFile file) {
        Verdict verdict = file.item().verdict();

        return new VerdictWording(verdict, consolePageContext.text()).recorded()
                + (isHandedOn(file) ? " " + consolePageContext.say("recoveries.handed-on") : "");
    }

    public boolean isHandedOn(OwnerKeyRecoveryDecisionService.CaseFile file) {
        return file.item().verdict().events().stream()
                .anyMatch(event -> event.act().equals("transfer"));
    }

    /** A seller keeps the hidden code and the receipt, so an item that was handed on needs a confirmation. */
    public @Nullable String announce(String id) {
        if (pageAddress.text("confirmed-" + id).isEmpty()
                && all().stream().anyMatch(file -> file.request().getId().equals(id) && isHandedOn(file))) {
            return consolePageContext.refuse(consolePageContext.say("disputes.unconfirmed"));
        }
        return told(ownerKeyRecoveryDecisionService.decide(id, true));
    }

    public @Nullable String decline(String id) {
        return told(ownerKeyRecoveryDecisionService.decide(id, false));
    }

    private @Nullable String told(OwnerRequestResult<OwnerKeyRecoveryCase.Stage> answer) {
        return switch (answer) {
            case OwnerRequestResult.Granted<OwnerKeyRecoveryCase.Stage> granted ->
                consolePageContext.go("recoveries", "recoveries." + granted.value());
            case OwnerRequestResult.Refused<OwnerKeyRecoveryCase.Stage> first
            when first.reason() == OwnerRequestRefusalReason.SECOND_OPERATOR ->
                consolePageContext.go("recoveries", "m.refused." + first.reason());
            case OwnerRequestResult.Refused<OwnerKeyRecoveryCase.Stage> refused ->
                consolePageContext.refuse(consolePageContext.say("m.refused." + refused.reason()));
        };
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        long waiting =
                who.has(Role.BRAND_ADMIN) || who.has(Role.OPERATOR) ? ownerKeyRecoveryDecisionService.waiting() : 0;
        return waiting == 0
                ? List.of()
                : List.of(new Todo(consolePageContext.say("recoveries.waiting", waiting), "/console/recoveries.xhtml"));
    }
}
