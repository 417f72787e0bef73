package com.jitrace.app.supply.recall;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.MarketLanguages;
import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.RecallScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the countries whose consumers a recall must reach, and their languages. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class RecallMarketService {
    /** @param countries ISO 3166-1 */
    public record RecallMarket(Language language, List<String> countries) {}

    private final UnitOfWork unitOfWork;
    private final ReadModelQueries readModelQueries;
    private final BrandTextTranslationRepository brandTextTranslationRepository;
    private final RecallQueries recallQueries;
    private final UnitRepository unitRepository;

    @Inject
    RecallMarketService(
            UnitOfWork unitOfWork,
            ReadModelQueries readModelQueries,
            BrandTextTranslationRepository brandTextTranslationRepository,
            RecallQueries recallQueries,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.readModelQueries = readModelQueries;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
        this.recallQueries = recallQueries;
        this.unitRepository = unitRepository;
    }

    /** Where the goods were sold or are, and the territories of their partners, who may record nothing. Without scopes, those of all partners. */
    public List<RecallMarket> of(List<RecallScope> scopes) {
        Map<Language, List<String>> countries = new LinkedHashMap<>();
        unitOfWork
                .inTransaction(() -> countries(scopes))
                .forEach(country -> MarketLanguages.of(country)
                        .forEach(language -> countries
                                .computeIfAbsent(language, first -> new ArrayList<>())
                                .add(country)));
        return countries.entrySet().stream()
                .map(one -> new RecallMarket(one.getKey(), one.getValue()))
                .toList();
    }

    /** The tags of the languages that the notice will have, with those of the brand's stored translations. */
    public Set<String> languagesOf(RecallNotice notice) {
        return unitOfWork
                .inTransaction(() -> notice.completedFrom(
                        brandTextTranslationRepository.read(List.of(notice.reason(), notice.remedy()))))
                .translations()
                .keySet();
    }

    private List<String> countries(List<RecallScope> scopes) {
        Set<ItemState> states =
                new RecallAffectedItemFinder(recallQueries, unitRepository, readModelQueries).states(scopes);
        Set<PartyId> holders = states.stream()
                .filter(state -> state.status().equals(ItemState.RELEASED))
                .map(state -> state.addressee().isEmpty() ? state.custodian() : state.addressee())
                .collect(Collectors.toSet());
        return Stream.concat(
                        states.stream().map(state -> state.region().isEmpty() ? state.place() : state.region()),
                        readModelQueries.authorisations().stream()
                                .filter(right -> scopes.isEmpty() || holders.contains(right.toParty()))
                                .flatMap(right -> right.regions().stream()))
                .map(AreaHierarchy::country)
                .filter(Countries::known)
                .distinct()
                .sorted()
                .toList();
    }
}
