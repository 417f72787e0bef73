package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.translation.BrandPhraseRepository;
import com.jitrace.app.organisation.approval.Question;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Scope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Stores requests for recalls, and for their lifting, until a second administrator decides. */
@ApplicationScoped
class RecallRequests {
    private final TwoPersons persons;
    private final DocumentRepository documentRepository;
    private final RecallSubjects subjects;
    private final RecalledProducts products;
    private final BrandPhraseRepository brandPhraseRepository;

    @Inject
    RecallRequests(
            TwoPersons persons,
            DocumentRepository documentRepository,
            RecallSubjects subjects,
            RecalledProducts products,
            BrandPhraseRepository brandPhraseRepository) {
        this.products = products;
        this.persons = persons;
        this.documentRepository = documentRepository;
        this.subjects = subjects;
        this.brandPhraseRepository = brandPhraseRepository;
    }

    /** Stores the notice, and returns what a request says of it. */
    CanonicalJson words(RecallNotice typed) {
        RecallNotice notice = typed.completedFrom(brandPhraseRepository.read(List.of(typed.reason(), typed.remedy())));
        return CanonicalJson.EMPTY
                .with(Recalling.NOTICE, documentRepository.storeDocument(notice.json()))
                .with("reason", notice.inEveryLanguage(RecallNotice::reason))
                .with("remedy", notice.inEveryLanguage(RecallNotice::remedy));
    }

    /** The stored notice with this hash. */
    Optional<RecallNotice> notice(String hash) {
        return documentRepository.document(hash).map(RecallNotice::of);
    }

    /** Returns the id of the request. */
    String ask(String kind, Scope scope, CanonicalJson content) {
        return persons.ask(new Question(kind, subjects.subject(scope), content)).id();
    }

    List<Recalling.Requested> waiting() {
        return persons.all().stream()
                .filter(request ->
                        request.isWaiting() && List.of("recall", "recall.lift").contains(request.kind()))
                .map(request -> new Recalling.Requested(
                        request.kind(),
                        request.subject(),
                        products.read(request),
                        request.askedByName(),
                        request.askedAt()))
                .toList();
    }
}
