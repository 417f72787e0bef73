package com.jitrace.app.consumer.certificate;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnerRequestRefusalReason;
import com.jitrace.app.consumer.ownership.OwnerRequestResult;
import com.jitrace.app.consumer.reportpdf.VerdictBundle;
import com.jitrace.app.consumer.verification.ProvableVerdict;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictJson;
import com.jitrace.app.consumer.verification.VerdictProof;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.goods.media.PictureService;
import com.jitrace.app.pdf.PdfAttachment;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.gateway.StateProof;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Draws a certificate on one page, with the proof of the item's state attached. */
@ApplicationScoped
public class OwnerCertificatePdf {
    private final VerdictService verdictService;
    private final VerdictProofBuilder verdictProofBuilder;
    private final BaseUrl base;
    private final Clock clock;
    private final PictureService pictureService;

    @Inject
    OwnerCertificatePdf(
            VerdictService verdictService,
            VerdictProofBuilder verdictProofBuilder,
            BaseUrl base,
            Clock clock,
            PictureService pictureService) {
        this.pictureService = pictureService;
        this.verdictService = verdictService;
        this.verdictProofBuilder = verdictProofBuilder;
        this.base = base;
        this.clock = clock;
    }

    /** Refuses in the second before the published log shows the last act: the attached proof would contradict the paper. */
    OwnerRequestResult<byte[]> draw(OwnableItem item, ItemOwnership owner, Texts chosen) {
        Texts text = PdfMetadata.canPrint(chosen.language().script()) ? chosen : Texts.in(Language.ENGLISH);
        ProvableVerdict answer =
                verdictService.verifyToProve(Optional.empty(), item.verdict().code(), CheckLocation.NONE);
        Optional<VerdictProof> proof = verdictProofBuilder.prove(answer);
        Optional<Long> proved = proof.flatMap(found -> found.state().item())
                .flatMap(StateProof.ItemPath::value)
                .flatMap(value -> value.optionalWhole("q"));
        if (!proved.equals(Optional.of(item.sequence()))) {
            return OwnerRequestRefusalReason.ACT_WAITING.answer();
        }
        String title = text.say("m.certificate") + " " + owner.certificate();
        Verdict verdict = item.verdict();
        try (PdfDocument paper = PdfDocument.begin(
                new PdfMetadata(title, text.language().locale(), item.now(), verdict.brand()), clock)) {
            String product = verdict.productAsReleased()
                    .map(sheet -> sheet.words(text).name())
                    .orElse("");
            paper.cover(verdict.brand(), text.say("m.certificate"), product, photo(item, product));
            paper.head(
                    verdict.domain(),
                    owner.certificate(),
                    text.say("certificate.says", MinuteFormat.of(item.now()), verdict.brand()),
                    base + "/m/#check/" + verdict.code() + "/" + owner.certificate());
            paper.fact(text.say("certificate.item-number"), item.id());
            facts(paper, owner, new VerdictWording(verdict, text));
            paper.heading(text.say("m.check"));
            for (String part : List.of("today", "item", "signed")) {
                paper.exact(
                        text.say("certificate." + part),
                        text.say("certificate." + part + ".text", verdict.brand(), base + "/m/#check"));
            }
            paper.exact(text.say("check.genesis"), item.chain());
            paper.exact(text.say("certificate.entry"), owner.since().entry());
            paper.attach(new PdfAttachment(
                    VerdictBundle.NAME,
                    "application/json",
                    VerdictBundle.of(
                            item.issued().gtin().value(),
                            verdictProofBuilder.genesis(),
                            verdictProofBuilder.succession(),
                            VerdictJson.of(answer.verdict(), proof, text.language())),
                    text.say("paper.file-words")));
            return OwnerRequestResult.of(paper.finish(title, (page, pages) -> text.say("paper.page", page, pages)));
        }
    }

    private Optional<PdfPhoto> photo(OwnableItem item, String product) {
        return item.verdict()
                .productAsReleased()
                .flatMap(sheet -> sheet.pictures().stream().findFirst())
                .flatMap(hash -> pictureService.small(item.issued().brand(), hash))
                .map(jpeg -> new PdfPhoto(jpeg, "", product));
    }

    private static void facts(PdfDocument paper, ItemOwnership owner, VerdictWording wording) {
        Verdict verdict = wording.verdict();
        Texts text = wording.text();

        paper.fact(text.say("fact.code"), verdict.code());
        paper.fact(text.say("m.held"), wording.day(owner.since().blockTime()));
        verdict.events().stream()
                .filter(event -> owner.stolen() && event.act().equals("stolen"))
                .reduce((earlier, later) -> later)
                .ifPresent(report -> paper.fact(text.say("act.stolen"), MinuteFormat.of(report.blockTime())));
        paper.fact(text.say("certificate.record"), wording.recorded());
        wording.backing().ifPresent(backing -> paper.fact(text.say("certificate.backing"), backing));
        wording.notes().forEach(paper::paragraph);
    }
}
