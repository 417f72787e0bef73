package com.jitrace.app.supply.recall;

import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;

/** Names recalls that only a newer chain has kept, and gives them a text. */
@ApplicationScoped
public class LostRecallRestorer {
    private final RecalledGoodsNames recalledGoodsNames;
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;

    @Inject
    LostRecallRestorer(
            RecalledGoodsNames recalledGoodsNames,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository) {
        this.recalledGoodsNames = recalledGoodsNames;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
    }

    public String subject(RecallScope scope) {
        return recalledGoodsNames.subject(scope);
    }

    /** The chain has only the hash of the brand's text; if the backup lacks the text, consumers read a general one. */
    public RecallStatement withText(RecallStatement lost) {
        if (lost.doc()
                .flatMap(hash -> chainReferencedDocumentRepository.document(hash))
                .isPresent()) {
            return lost;
        }
        RecallNotice notice =
                general(Language.ENGLISH, Map.of(Language.CHINESE.tag(), general(Language.CHINESE, Map.of())));
        return new RecallStatement(
                lost.scope(),
                lost.reason(),
                Optional.of(chainReferencedDocumentRepository.storeDocument(notice.json())));
    }

    private static RecallNotice general(Language language, Map<String, RecallNotice> translations) {
        Texts texts = Texts.in(language);
        return new RecallNotice(texts.say("restore.recall-reason"), texts.say("recall.remedy"), translations);
    }
}
