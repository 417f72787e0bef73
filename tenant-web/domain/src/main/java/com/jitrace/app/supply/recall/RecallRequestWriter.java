package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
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
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final RecalledGoodsNames recalledGoodsNames;
    private final RecalledProductNames recalledProductNames;
    private final BrandTextTranslationRepository brandTextTranslationRepository;
    private final Keyring keyring;
    private final Databases databases;

    @Inject
    RecallRequestWriter(
            ApprovalService approvalService,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            RecalledGoodsNames recalledGoodsNames,
            RecalledProductNames recalledProductNames,
            BrandTextTranslationRepository brandTextTranslationRepository,
            Keyring keyring,
            Databases databases) {
        this.databases = databases;
        this.keyring = keyring;
        this.recalledProductNames = recalledProductNames;
        this.approvalService = approvalService;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.recalledGoodsNames = recalledGoodsNames;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
    }

    /** Stores the notice, and returns what a request says of it. */
    CanonicalJson words(RecallNotice typed) {
        RecallNotice notice =
                typed.completedFrom(brandTextTranslationRepository.read(List.of(typed.reason(), typed.remedy())));
        return CanonicalJson.EMPTY
                .with(
                        RecallService.NOTICE,
                        chainReferencedDocumentRepository.storeDocument(
                                keyring.derived(databases.workingFor()).salted(notice.json())))
                .with("reason", notice.inEveryLanguage(RecallNotice::reason))
                .with("remedy", notice.inEveryLanguage(RecallNotice::remedy));
    }

    /** The stored notice with this hash. */
    Optional<RecallNotice> notice(String hash) {
        return chainReferencedDocumentRepository.document(hash).map(RecallNotice::of);
    }

    /** Returns the id of the request. */
    String ask(String kind, RecallScope scope, CanonicalJson content) {
        return approvalService
                .ask(new ApprovalRequestContent(kind, recalledGoodsNames.subject(scope), content))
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
