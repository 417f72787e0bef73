package com.jitrace.app.web.console.consumer;

import com.jitrace.app.consumer.dispute.DisputeAction;
import com.jitrace.app.consumer.dispute.DisputeDecisionService;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Buyers who say that they bought an item new, and what the brand decides. */
@Named
@RequestScoped
public class DisputesPage implements TodoSource {
    private final DisputeDecisionService disputeDecisionService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;
    private @Nullable List<DisputeDecisionService.DisputeFile> files;

    @Inject
    DisputesPage(
            DisputeDecisionService disputeDecisionService,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress) {
        this.disputeDecisionService = disputeDecisionService;
        this.consolePageContext = consolePageContext;
        this.pageAddress = pageAddress;
    }

    public List<DisputeDecisionService.DisputeFile> files() {
        if (files == null) {
            files = disputeDecisionService.page(number());
        }
        return files;
    }

    public int number() {
        return pageAddress.text("page").matches("[0-9]{1,6}") ? Integer.parseInt(pageAddress.text("page")) : 0;
    }

    public boolean hasMore() {
        return files().size() == DisputeDecisionService.PAGE_ROWS;
    }

    public String product(DisputeDecisionService.DisputeFile file) {
        return file.item().verdict().productAsReleased().map(ProductData::name).orElse("");
    }

    /** The evidence for or against the buyer. */
    public String onRecord(DisputeDecisionService.DisputeFile file) {
        Verdict verdict = file.item().verdict();
        VerdictWording wording = new VerdictWording(verdict, consolePageContext.text());
        List<String> facts = new ArrayList<>();
        facts.add(
                verdict.standing().status().equals(ItemState.RELEASED)
                        ? consolePageContext.say("disputes.unsold")
                        : wording.recorded());
        wording.backing().ifPresent(facts::add);
        if (verdict.events().stream().anyMatch(event -> event.act().equals("transfer"))) {
            facts.add(consolePageContext.say("recoveries.handed-on"));
        }
        if (verdict.isHiddenCodeKnown()) {
            facts.add(consolePageContext.say("disputes.code-known"));
        }
        return String.join(" ", facts);
    }

    /** Where the case stands, and what to do next. */
    public String state(DisputeDecisionService.DisputeFile file) {
        if (file.steps().isEmpty()) {
            return consolePageContext.say("disputes.state." + file.dispute().getDecision());
        }
        Optional<ItemOwnership.Registration> registration =
                file.item().verdict().owner().map(ItemOwnership::registration);
        if (registration.filter(ItemOwnership.Registration::backedBySale).isPresent()) {
            return consolePageContext.say("disputes.next.backed");
        }
        return consolePageContext.say(
                "disputes.next." + file.steps().getFirst(),
                registration
                        .flatMap(ItemOwnership.Registration::voidableFrom)
                        .map(consolePageContext::minute)
                        .orElse(""));
    }

    public @Nullable String open(String code) {
        return told(disputeDecisionService.open(code), "disputes.opened");
    }

    /** @param row the step, a space, and the case's id */
    public @Nullable String decide(String row) {
        String id = row.substring(row.indexOf(' ') + 1);
        Optional<DisputeAction> step = Stream.of(DisputeAction.values())
                .filter(one -> row.startsWith(one + " "))
                .findFirst();
        if (step.isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("m.refused.NOTHING_TO_DO"));
        } else if (step.get() == DisputeAction.VOID
                && pageAddress.text("confirmed-" + id).isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("disputes.unconfirmed"));
        }
        return told(disputeDecisionService.decide(id, step.get()), "disputes.done." + step.get());
    }

    private @Nullable String told(OwnerRequestResult<?> answer, String done) {
        return answer instanceof OwnerRequestResult.Refused<?> refused
                ? consolePageContext.refuse(consolePageContext.say(
                        refused.reason() == OwnerRequestRefusalReason.NO_OWNER
                                ? "disputes.no-owner"
                                : "m.refused." + refused.reason()))
                : consolePageContext.go("disputes", done);
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        long open = who.has(Role.BRAND_ADMIN) ? disputeDecisionService.countOpen() : 0;
        return open == 0
                ? List.of()
                : List.of(new Todo(consolePageContext.say("disputes.waiting", open), "/console/disputes.xhtml"));
    }
}
