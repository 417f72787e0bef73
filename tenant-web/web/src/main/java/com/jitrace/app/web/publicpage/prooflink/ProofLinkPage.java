package com.jitrace.app.web.publicpage.prooflink;

import com.jitrace.app.consumer.ownership.OwnershipProofService;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.web.publicpage.MediaServlet;
import java.util.List;

/** The data of a proof link's page. It does not show the code: a listing must not be enough to copy the label. */
public record ProofLinkPage(OwnershipProofService.OpenLink link, VerdictWording wording, String digits) {
    /** Whether the item's state comes before what the owner says. */
    public boolean warned() {
        return wording.verdict().state() != VerdictState.SOLD
                || wording.colour().equals("red");
    }

    public String colour() {
        if (warned()) {
            return wording.colour();
        } else if (!wording.notes().isEmpty()) {
            return "amber";
        }
        return wording.verdict().answerTo(Verdict.Question.HISTORY) == Verdict.Answer.FITS ? "green" : "blue";
    }

    public String label() {
        return warned() ? wording.label() : say("own.title", "verdict.STOLEN.disputed.label");
    }

    public String headline() {
        return warned() ? wording.headline() : say("own.head", "verdict.STOLEN.disputed.head");
    }

    public String advice() {
        return warned() ? wording.advice() : say("own.clear", "own.disputed");
    }

    private String say(String usual, String disputed) {
        return wording.text().say(wording.verdict().isDisputed() ? disputed : usual);
    }

    /** The numbers that the page of the item's own code shows too. */
    public String whichItem() {
        return wording.text()
                .say(
                        "own.item",
                        link.item().id(),
                        wording.verdict().owner().orElseThrow().certificate());
    }

    /** The sale, what backs the registration, and how often the item changed hands. */
    public String history() {
        long transfers = wording.verdict().events().reversed().stream()
                .takeWhile(event -> !event.act().equals("claim"))
                .filter(event -> event.act().equals("transfer"))
                .count();
        return String.join(
                        " ",
                        warned() ? "" : wording.recorded(),
                        wording.backing().orElseThrow(),
                        wording.text().say("own.owners", transfers))
                .strip();
    }

    public String until() {
        return wording.day(link.request().notAfter());
    }

    public List<ProductTexts> product() {
        return wording.verdict().productAsReleased().map(sheet -> sheet.words(wording.text())).stream()
                .toList();
    }

    public List<String> pictures() {
        return wording.verdict().productAsReleased().stream()
                .flatMap(sheet -> sheet.pictures().stream())
                .map(hash -> "/media/" + link.item().issued().ref() + "/" + hash + MediaServlet.SMALL + ".jpg")
                .toList();
    }

    /** The address differs each time, because a browser does not load a page again for its anchor alone. */
    public String lookAgain() {
        return "?lang=" + wording.text().language().tag() + "&digits=" + digits + "&at="
                + wording.verdict().record().checkedAt() + "#live";
    }

    public String live() {
        return link.answeredAgo(digits)
                .map(seconds -> wording.text().say("own.answered", digits, seconds))
                .orElseGet(() -> wording.text().say("own.unanswered"));
    }
}
