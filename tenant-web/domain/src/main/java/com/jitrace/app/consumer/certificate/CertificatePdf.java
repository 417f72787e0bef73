package com.jitrace.app.consumer.certificate;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerAnswer;
import com.jitrace.app.consumer.ownership.OwnerRefusal;
import com.jitrace.app.consumer.reportpdf.Bundle;
import com.jitrace.app.consumer.verification.Proof;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Proving;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.Verifying;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.media.Pictures;
import com.jitrace.app.pdf.About;
import com.jitrace.app.pdf.Attachment;
import com.jitrace.app.pdf.Paper;
import com.jitrace.app.pdf.Photo;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Minute;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.gateway.StateProof;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Draws a certificate on one page, with the proof of the item's state attached. */
@ApplicationScoped
public class CertificatePdf {
    private final Verifying verifying;
    private final Proving proving;
    private final BaseUrl base;
    private final Clock clock;
    private final Pictures pictures;

    @Inject
    CertificatePdf(Verifying verifying, Proving proving, BaseUrl base, Clock clock, Pictures pictures) {
        this.pictures = pictures;
        this.verifying = verifying;
        this.proving = proving;
        this.base = base;
        this.clock = clock;
    }

    /** Refuses in the second before the published log shows the last act: the attached proof would contradict the paper. */
    OwnerAnswer<byte[]> draw(OwnableItem item, Owner owner, Texts chosen) {
        Texts text = About.canPrint(chosen.language().script()) ? chosen : Texts.in(Language.ENGLISH);
        ProvableVerdict answer =
                verifying.verifyToProve(Optional.empty(), item.verdict().code(), CheckLocation.NONE);
        Optional<Proof> proof = proving.prove(answer);
        Optional<Long> proved = proof.flatMap(found -> found.state().item())
                .flatMap(StateProof.ItemPath::value)
                .flatMap(value -> value.optionalWhole("q"));
        if (!proved.equals(Optional.of(item.sequence()))) {
            return OwnerRefusal.ACT_WAITING.answer();
        }
        String title = text.say("m.certificate") + " " + owner.certificate();
        Verdict verdict = item.verdict();
        try (Paper paper =
                Paper.begin(new About(title, text.language().locale(), item.now(), verdict.brand()), clock)) {
            String product = verdict.productAsReleased()
                    .map(sheet -> sheet.words(text).name())
                    .orElse("");
            paper.cover(verdict.brand(), text.say("m.certificate"), product, photo(item, product));
            paper.head(
                    verdict.domain(),
                    owner.certificate(),
                    text.say("certificate.says", Minute.of(item.now()), verdict.brand()),
                    base + "/m/#check/" + verdict.code() + "/" + owner.certificate());
            paper.fact(text.say("certificate.item-number"), item.id());
            facts(paper, owner, new Wording(verdict, text));
            paper.heading(text.say("m.check"));
            for (String part : List.of("today", "item", "signed")) {
                paper.exact(
                        text.say("certificate." + part),
                        text.say("certificate." + part + ".text", verdict.brand(), base + "/m/#check"));
            }
            paper.exact(text.say("check.genesis"), item.chain());
            paper.exact(text.say("certificate.entry"), owner.since().entry());
            paper.attach(new Attachment(
                    Bundle.NAME,
                    "application/json",
                    Bundle.of(
                            item.issued().gtin().value(),
                            proving.genesis(),
                            proving.succession(),
                            VerdictJson.of(answer.verdict(), proof, text.language())),
                    text.say("paper.file-words")));
            return OwnerAnswer.of(paper.finish(title, (page, pages) -> text.say("paper.page", page, pages)));
        }
    }

    private Optional<Photo> photo(OwnableItem item, String product) {
        return item.verdict()
                .productAsReleased()
                .flatMap(sheet -> sheet.pictures().stream().findFirst())
                .flatMap(hash -> pictures.small(item.issued().brand(), hash))
                .map(jpeg -> new Photo(jpeg, "", product));
    }

    private static void facts(Paper paper, Owner owner, Wording wording) {
        Verdict verdict = wording.verdict();
        Texts text = wording.text();

        paper.fact(text.say("fact.code"), verdict.code());
        paper.fact(text.say("m.held"), wording.day(owner.since().blockTime()));
        verdict.events().stream()
                .filter(event -> owner.stolen() && event.act().equals("stolen"))
                .reduce((earlier, later) -> later)
                .ifPresent(report -> paper.fact(text.say("act.stolen"), Minute.of(report.blockTime())));
        paper.fact(text.say("certificate.record"), wording.recorded());
        wording.backing().ifPresent(backing -> paper.fact(text.say("certificate.backing"), backing));
        wording.notes().forEach(paper::paragraph);
    }
}
