package com.jitrace.app.consumer.message;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Words messages when they are sent. */
@ApplicationScoped
class MessageWording {
    private record Words(String title, String body) {}

    private final ReadModelQueries readModelQueries;
    private final Catalogue catalogue;
    private final DocumentRepository documentRepository;
    private final Organisations organisations;
    private final Databases databases;

    @Inject
    MessageWording(
            ReadModelQueries readModelQueries,
            Catalogue catalogue,
            DocumentRepository documentRepository,
            Organisations organisations,
            Databases databases) {
        this.readModelQueries = readModelQueries;
        this.catalogue = catalogue;
        this.documentRepository = documentRepository;
        this.organisations = organisations;
        this.databases = databases;
    }

    /** Leaves out messages about a recall that is not in force. */
    List<WordedMessage> word(OrganisationId brand, List<DueMessage> messages) {
        String name = organisations.find(brand).orElseThrow().name();
        return databases.read(brand, session -> {
            Map<List<Object>, Optional<Words>> known = new HashMap<>();
            List<WordedMessage> all = new ArrayList<>();
            for (DueMessage message : messages) {
                Contact to = message.to();
                known.computeIfAbsent(
                                List.of(message.topic(), to.item().batch(), to.language()),
                                first -> words(session, name, message.topic(), to))
                        .ifPresent(words -> all.add(new WordedMessage(message, words.title(), words.body())));
            }
            return all;
        });
    }

    private Optional<Words> words(Session session, String brand, Topic topic, Contact to) {
        Texts text = Texts.in(to.language());
        String key = "owner-message." + topic.kind();
        String product = readModelQueries.batch(session, to.item().batch())
                .flatMap(batch -> catalogue.find(session, batch.productId()))
                .map(found -> found.sheet().words(text).name())
                .orElse(brand);
        return switch (topic.kind()) {
            case RECALL ->
                readModelQueries.recallsInForce(session).stream()
                        .filter(flag ->
                                Topic.ofRecall(flag.blockTime(), flag.doc()).equals(topic))
                        .findFirst()
                        .map(flag -> new Words(
                                text.say(key, product),
                                text.say(key + ".text", brand) + notice(session, flag, to.language())));
            case NEWS ->
                BrandNews.newest(session, Sql.of("id = ?", topic.name())).stream()
                        .findFirst()
                        .map(news -> new Words(text.say(key, brand, news.title()), news.text()));
            case NEW_KEY, DISPUTE, TAKER_READY, SERVICE, RESTORE ->
                Optional.of(new Words(text.say(key, product), text.say(key + ".text", brand)));
        };
    }

    private String notice(Session session, RecallFlag flag, Language language) {
        return documentRepository
                .document(session, flag.doc())
                .map(json -> RecallNotice.of(json).in(Texts.in(language)))
                .map(notice -> " " + notice.reason() + " · " + notice.remedy())
                .orElse("");
    }
}
