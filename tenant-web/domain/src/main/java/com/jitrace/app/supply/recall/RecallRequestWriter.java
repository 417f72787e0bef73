package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.translation.BrandPhraseRepository;
import com.jitrace.app.organisation.approval.ApprovalQuestion;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Stores requests for recalls, and for their lifting, until a second administrator decides. */
@ApplicationScoped
class RecallRequestWriter {
    private final ApprovalService approvalService;
    private final DocumentRepository documentRepository;
    private final RecalledGoodsNames recalledGoodsNames;
    private final RecalledProductNames recalledProductNames;
    private final BrandPhraseRepository brandPhraseRepository;

    @Inject
    RecallRequestWriter(
            ApprovalService approvalService,
            DocumentRepository documentRepository,
            RecalledGoodsNames recalledGoodsNames,
            RecalledProductNames recalledProductNames,
            BrandPhraseRepository brandPhraseRepository) {
        this.recalledProductNames = recalledProductNames;
        this.approvalService = approvalService;
        this.documentRepository = documentRepository;
        this.recalledGoodsNames = recalledGoodsNames;
        this.brandPhraseRepository = brandPhraseRepository;
    }

    /** Stores the notice, and returns what a request says of it. */
    CanonicalJson words(RecallNotice typed) {
        RecallNotice notice = typed.completedFrom(brandPhraseRepository.read(List.of(typed.reason(), typed.remedy())));
        return CanonicalJson.EMPTY
                .with(RecallService.NOTICE, documentRepository.storeDocument(notice.json()))
                .with("reason", notice.inEveryLanguage(RecallNotice::reason))
                .with("remedy", notice.inEveryLanguage(RecallNotice::remedy));
    }

    /** The stored notice with this hash. */
    Optional<RecallNotice> notice(String hash) {
        return documentRepository.document(hash).map(RecallNotice::of);
    }

    /** Returns the id of the request. */
    String ask(String kind, RecallScope scope, CanonicalJson content) {
        return approvalService
                .ask(new ApprovalQuestion(kind, recalledGoodsNames.subject(scope), content))
                .id();
    }

    List<RecallService.Requested> waiting() {
        return approvalService.all().stream()
                .filter(request ->
                        request.isWaiting() && List.of("recall", "recall.lift").contains(request.kind()))
                .map(request -> new RecallService.Requested(
                        request.kind(),
                        request.subject(),
                        recalledProductNames.read(request),
                        request.askedByName(),
                        request.askedAt()))
                .toList();
    }
}
