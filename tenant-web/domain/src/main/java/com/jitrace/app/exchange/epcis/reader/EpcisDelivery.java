package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One answer, message or file on its way to a reader. Each stored event and identifier passes through it, and {@link #log} ends it. Use it outside
 * transactions.
 *
 * <p>A brand's codes go only to its approved API keys. A partner gets what it captured itself, and the codes in converted records while their brand
 * allows it.
 */
public final class EpcisDelivery {
    private static final Pattern CODE_FORM =
            Pattern.compile("(?<!\\p{Alnum})\\p{Alnum}{" + Code.LENGTH + "}(?!\\p{Alnum})");

    private final Factory services;
    private final OrganisationId organisation;
    private final Optional<ReaderKeyQueries.ReaderKey> approvedKey;
    private final Map<BatchRef, Boolean> readableByRef = new HashMap<>();
    private final Set<IssuedItem> delivered = new HashSet<>();

    private EpcisDelivery(Factory services, OrganisationId organisation, String keyId) {
        this.services = services;
        this.organisation = organisation;
        this.approvedKey = services.keyCodeAccessService.findApproved(organisation, keyId);
    }

    /** The events as this reader may have them. An event from which nothing is withheld keeps its text. */
    public List<EpcisDocumentWriter.Dated> events(List<EpcisEventRepository.Row> rows) {
        List<EpcisEvent> events = rows.stream().map(row -> row.kept().event()).toList();
        Map<String, IssuedItem> items =
                secretItems(events.stream().flatMap(EpcisDelivery::epcs).toList());
        return IntStream.range(0, rows.size())
                .mapToObj(at -> deliver(rows.get(at), events.get(at), items))
                .toList();
    }

    private EpcisDocumentWriter.Dated deliver(
            EpcisEventRepository.Row row, EpcisEvent event, Map<String, IssuedItem> items) {
        Map<String, IssuedItem> withheld = new HashMap<>();
        epcs(event).forEach(epc -> {
            IssuedItem item = items.get(epc);
            if (item != null && (row.leaf() > 0 || item.brand().equals(organisation)) && !take(item)) {
                withheld.put(epc, item);
            }
        });
        ValidatedEpcisEvent kept = row.kept();
        String text = withheld.isEmpty()
                ? kept.text()
                : CodelessEventWriter.without(event, withheld).toString();
        return new EpcisDocumentWriter.Dated(
                new ValidatedEpcisEvent(masked(text), masked(kept.id()), kept.hash(), kept.declaresError()),
                row.recordTime());
    }

    /** A sender can repeat a code anywhere, such as in an extension or in the event's id. */
    private String masked(String text) {
        return approvedKey.isPresent()
                ? text
                : CODE_FORM.matcher(text).replaceAll(word -> isOwnCode(word.group()) ? "withheld" : word.group());
    }

    private boolean isOwnCode(String word) {
        return Code.read(word)
                .flatMap(services.codeLookup::locate)
                .filter(item -> item.brand().equals(organisation))
                .isPresent();
    }

    /** The first of these identifiers, up to one that this reader may not have. */
    public List<String> epcsUntilWithheld(List<String> epcs) {
        Map<String, IssuedItem> items = secretItems(epcs);
        return epcs.stream()
                .takeWhile(epc -> !items.containsKey(epc) || take(items.get(epc)))
                .toList();
    }

    private static Stream<String> epcs(EpcisEvent event) {
        return EpcisEvent.EPC_FIELDS.stream().flatMap(field -> event.texts(field).stream());
    }

    /** The items that were issued here, by these identifiers. A serial that anybody can guess is no secret. */
    private Map<String, IssuedItem> secretItems(List<String> epcs) {
        Map<String, String> canonical = new HashMap<>();
        epcs.forEach(epc -> canonical.computeIfAbsent(epc, Epc::canonical));
        Map<String, Code> codes = services.codeLookup.read(organisation, canonical.values());
        Map<Code, IssuedItem> issued = services.codeLookup.locate(codes.values());
        Map<BatchRef, Boolean> guessable = new HashMap<>();
        Map<String, IssuedItem> items = new HashMap<>();
        canonical.forEach((epc, link) -> Optional.ofNullable(codes.get(link))
                .map(issued::get)
                .filter(item -> !guessable.computeIfAbsent(item.ref(), services.codeLookup::isGuessable)
                        || Epc.part(link, "21").equals(item.code().value()))
                .ifPresent(item -> items.put(epc, item)));
        return items;
    }

    /** Notes the item as delivered, if this reader may have its code. */
    private boolean take(IssuedItem item) {
        boolean readable = readableByRef.computeIfAbsent(
                item.ref(),
                ref -> item.brand().equals(organisation)
                        ? approvedKey.isPresent()
                        : services.itemCodeAccessService.allowsPartnerEvents(organisation, ref));
        if (readable) {
            delivered.add(item);
        }
        return readable;
    }

    /** Writes the delivered codes into the security log of each of their brands. Call it before they leave. */
    public void log() {
        delivered.stream().collect(Collectors.groupingBy(IssuedItem::brand)).forEach((brand, items) -> {
            String counts = items.stream()
                    .collect(Collectors.groupingBy(IssuedItem::ref, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(batch -> batch.getValue() + " × " + batch.getKey())
                    .collect(Collectors.joining(", "));
            String subject = items.size() + ": " + counts;
            Optional<ReaderKeyQueries.ReaderKey> key = approvedKey.filter(any -> brand.equals(organisation));
            String reader = key.map(ReaderKeyQueries.ReaderKey::name)
                    .orElseGet(() -> services.organisationDirectory
                            .find(organisation)
                            .orElseThrow()
                            .name());
            services.databases.inTransaction(brand, () -> {
                key.ifPresentOrElse(
                        own -> services.log.recordOfKey(
                                own.accountId(), reader, SecurityEvent.Kind.CODES_DELIVERED, subject),
                        () -> services.log.recordOfPartner(reader, SecurityEvent.Kind.CODES_DELIVERED, subject));
                return true;
            });
        });
    }

    /** Holds what each delivery needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final UnitOfWork unitOfWork;
        private final Databases databases;
        private final KeyCodeAccessService keyCodeAccessService;
        private final ItemCodeAccessService itemCodeAccessService;
        private final CodeLookup codeLookup;
        private final OrganisationDirectory organisationDirectory;
        private final SecurityLog log;

        @Inject
        Factory(
                UnitOfWork unitOfWork,
                Databases databases,
                KeyCodeAccessService keyCodeAccessService,
                ItemCodeAccessService itemCodeAccessService,
                CodeLookup codeLookup,
                OrganisationDirectory organisationDirectory,
                SecurityLog log) {
            this.unitOfWork = unitOfWork;
            this.databases = databases;
            this.keyCodeAccessService = keyCodeAccessService;
            this.itemCodeAccessService = itemCodeAccessService;
            this.codeLookup = codeLookup;
            this.organisationDirectory = organisationDirectory;
            this.log = log;
        }

        /** @param keyId the id of the reader's API key or of its line; "" without a key */
        public EpcisDelivery to(OrganisationId organisation, String keyId) {
            return new EpcisDelivery(this, organisation, keyId);
        }

        /** To the caller of this request. */
        public EpcisDelivery toCaller() {
            return to(unitOfWork.user().organisation(), RequestOrigin.current().keyLine());
        }

        /** The events as one whole delivery to the caller of this request. */
        public List<EpcisDocumentWriter.Dated> deliverToCaller(List<EpcisEventRepository.Row> rows) {
            EpcisDelivery delivery = toCaller();
            List<EpcisDocumentWriter.Dated> events = delivery.events(rows);
            delivery.log();
            return events;
        }
    }
}
