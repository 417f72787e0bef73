package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.exchange.epcis.history.EpcisEventGenerationTask;
import com.jitrace.app.exchange.epcis.reader.EpcisDelivery;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.store.EpcisIndexedField;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers queries over the events of the signed-in user's organisation. Only administrators search. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class EpcisQueryService {
    public static final int PAGE_EVENTS_MAX = 1_000;
    private static final int COUNTED_PAGES_MAX = 20;
    private static final int EPCS_AT_ONCE_MAX = 50;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final EpcisEventGenerationTask epcisEventGenerationTask;
    private final TeamService teamService;
    private final EpcisEventQueries.Factory epcisEventQueriesFactory;
    private final EpcisFilterQueries epcisFilterQueries;
    private final EpcisEventRepository epcisEventRepository;
    private final EpcisDelivery.Factory deliveries;

    @Inject
    EpcisQueryService(
            UnitOfWork unitOfWork,
            Databases databases,
            EpcisEventGenerationTask epcisEventGenerationTask,
            TeamService teamService,
            EpcisEventQueries.Factory epcisEventQueriesFactory,
            EpcisFilterQueries epcisFilterQueries,
            EpcisEventRepository epcisEventRepository,
            EpcisDelivery.Factory deliveries) {
        this.deliveries = deliveries;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.epcisEventGenerationTask = epcisEventGenerationTask;
        this.teamService = teamService;
        this.epcisEventQueriesFactory = epcisEventQueriesFactory;
        this.epcisFilterQueries = epcisFilterQueries;
        this.epcisEventRepository = epcisEventRepository;
    }

    /**
     * Throws {@link EpcisException}.
     *
     * @param token of the page, or "" for the first
     */
    public EpcisPagedQueryResult<EpcisDocumentWriter.Dated> page(
            Map<String, List<String>> parameters, String token, int perPage) {
        OrganisationId self = teamService.leader().organisation();
        EpcisEventQuery query = new EpcisEventQuery(parameters, link -> epcisEventGenerationTask.entriesOf(self, link));
        if (token.isEmpty()) {
            requireCurrent();
        }
        EpcisPagedQueryResult<EpcisEventRepository.Row> stored = databases.readOnly(self, () -> {
            EpcisEventQueries search = epcisEventQueriesFactory.create(query);
            PageToken start =
                    token.isEmpty() ? new PageToken(0, 0, epcisEventRepository.lastId(), 0) : PageToken.read(token);
            if (token.isEmpty()) {
                query.countMax.ifPresent(limit -> requireAtMost(search, start, limit));
            }
            return search.page(start, Math.clamp(perPage, 1, PAGE_EVENTS_MAX));
        });
        return new EpcisPagedQueryResult<>(deliveries.deliverToCaller(stored.events()), stored.next());
    }

    /** Throws {@link EpcisException} while older records are being turned into events. */
    public void requireCurrent() {
        if (!epcisEventGenerationTask.catchUp(teamService.leader().organisation())) {
            throw new EpcisException(
                    EpcisException.Kind.NOT_YET, "Your records are being turned into events. Ask again in a moment.");
        }
    }

    private static void requireAtMost(EpcisEventQueries search, PageToken start, int limit) {
        Optional<PageToken> next = Optional.of(start);
        for (int pages = 0; next.isPresent(); pages++) {
            if (pages == COUNTED_PAGES_MAX) {
                throw new EpcisException(
                        EpcisException.Kind.QUERY_TOO_COMPLEX,
                        "So many events are not counted in advance. Leave maxEventCount out, or narrow the query.");
            }
            EpcisPagedQueryResult<?> page = search.page(next.get(), PAGE_EVENTS_MAX);
            if (next.get().given() + page.events().size() > limit) {
                throw new EpcisException(EpcisException.Kind.QUERY_TOO_LARGE, "More than " + limit + " events match.");
            }
            next = page.next();
        }
    }

    /** The stored event with this id and its error declaration, without waiting for older records. */
    public List<EpcisDocumentWriter.Dated> withId(String eventId) {
        teamService.leader();
        return deliveries.deliverToCaller(unitOfWork.inTransaction(() -> epcisEventRepository.withId(eventId)));
    }

    /** The same for the answer to the capture that has brought this event. Its sender has the codes, and need be no administrator. */
    public List<EpcisDocumentWriter.Dated> justCaptured(String eventId) {
        return unitOfWork.inTransaction(() -> epcisEventRepository.withId(eventId)).stream()
                .map(EpcisEventRepository.Row::dated)
                .toList();
    }

    /** The values that occur in a field, ascending behind {@code after}. */
    public List<String> values(EpcisIndexedField field, String after, int rowsMax) {
        requireCurrent();
        return field == EpcisIndexedField.EPC ? epcs(after, rowsMax) : storedValues(field, after, rowsMax);
    }

    /** A product whose codes the caller may not have is skipped as a whole, because it can have millions. */
    private List<String> epcs(String after, int rowsMax) {
        EpcisDelivery delivery = deliveries.toCaller();
        List<String> found = new ArrayList<>();
        for (String last = after; found.size() < rowsMax; ) {
            List<String> stored =
                    storedValues(EpcisIndexedField.EPC, last, Math.min(rowsMax - found.size(), EPCS_AT_ONCE_MAX));
            if (stored.isEmpty()) {
                break;
            }
            List<String> shown = delivery.epcsUntilWithheld(stored);
            found.addAll(shown);
            last = shown.size() == stored.size()
                    ? stored.getLast()
                    : stored.get(shown.size()).replaceFirst("[^/:]*$", Character.toString(Character.MAX_CODE_POINT));
        }
        delivery.log();
        return found;
    }

    private List<String> storedValues(EpcisIndexedField field, String after, int rowsMax) {
        return unitOfWork.inTransaction(() -> {
            List<String> found = new ArrayList<>();
            // one step in the index for each value, however many events have it
            List<String> next = epcisFilterQueries.nextValue(field, after);
            while (!next.isEmpty() && found.size() < rowsMax) {
                found.addAll(next);
                next = epcisFilterQueries.nextValue(field, next.getFirst());
            }
            return found;
        });
    }
}
