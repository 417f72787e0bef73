package com.jitrace.app.consumer.message;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Words messages when they are sent. */
@ApplicationScoped
class OwnerMessageWording {
    private record Words(String title, String body) {}

    private final ReadModelQueries readModelQueries;

    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final OrganisationDirectory organisationDirectory;
    private final Databases databases;
    private final BrandNewsRepository brandNewsRepository;
    private final ProductRepository productRepository;

    @Inject
    OwnerMessageWording(
            ReadModelQueries readModelQueries,
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            OrganisationDirectory organisationDirectory,
            Databases databases,
            BrandNewsRepository brandNewsRepository,
            ProductRepository productRepository) {
        this.readModelQueries = readModelQueries;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.organisationDirectory = organisationDirectory;
        this.databases = databases;
        this.brandNewsRepository = brandNewsRepository;
        this.productRepository = productRepository;
    }

    /** Leaves out messages about a recall that is not in force. */
    List<OwnerMessageText> word(OrganisationId brand, List<DueOwnerMessage> messages) {
        String name = organisationDirectory.find(brand).orElseThrow().name();
        return databases.readOnly(brand, () -> {
            Map<List<Object>, Optional<Words>> known = new HashMap<>();
            List<OwnerMessageText> all = new ArrayList<>();
            for (DueOwnerMessage message : messages) {
                OwnerContact to = message.to();
                known.computeIfAbsent(
                                List.of(message.topic(), to.item().batch(), to.language()),
                                first -> words(name, message.topic(), to))
                        .ifPresent(words -> all.add(new OwnerMessageText(message, words.title(), words.body())));
            }
            return all;
        });
    }

    private Optional<Words> words(String brand, OwnerMessageTopic topic, OwnerContact to) {
        Texts text = Texts.in(to.language());
        String key = "owner-message." + topic.kind();
        String product = readModelQueries
                .batch(new BatchRef(to.item().batch()))
                .flatMap(batch -> productRepository.find(batch.productId()))
                .map(found -> found.sheet().words(text).name())
                .orElse(brand);
        return switch (topic.kind()) {
            case RECALL ->
                readModelQueries.recallsInForce().stream()
                        .filter(flag -> OwnerMessageTopic.ofRecall(flag.blockTime(), flag.doc())
                                .equals(topic))
                        .findFirst()
                        .map(flag -> new Words(
                                text.say(key, product), text.say(key + ".text", brand) + notice(flag, to.language())));
            case NEWS ->
                brandNewsRepository
                        .find(topic.name())
                        .map(news -> new Words(text.say(key, brand, news.title()), news.text()));
            case NEW_KEY, DISPUTE, TAKER_READY, SERVICE, RESTORE ->
                Optional.of(new Words(text.say(key, product), text.say(key + ".text", brand)));
        };
    }

    private String notice(CertifiedRecall flag, Language language) {
        return chainReferencedDocumentRepository
                .document(flag.doc())
                .map(json -> RecallNotice.of(json).in(Texts.in(language)))
                .map(notice -> " " + notice.reason() + " · " + notice.remedy())
                .orElse("");
    }
}
