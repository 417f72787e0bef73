package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.projection.CodeBatchIssuerRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates quality notices. A supplier reports goods that it made or shipped to the manufacturers to which they belong; a manufacturer reports goods
 * that it may see, for its own handling. The notice is stored before the answer; {@link QualityNoticeCopyListener} delivers it to the manufacturers.
 */
@ApplicationScoped
@Allowed({Role.SUPPLIER, Role.BRAND_ADMIN, Role.BRAND_USER})
public class QualityNoticeService {
    /** Most characters in the name of the goods. */
    public static final int ABOUT_CHARACTERS_MAX = 200;

    public sealed interface Outcome permits Given, NotGiven {}

    /** @param items number of items that the notice covers */
    public record Given(String id, long items) implements Outcome {}

    /** @param code key of the text that says what to do */
    public record NotGiven(String code, String argument) implements Outcome {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final CodeBatchIssuerRepository codeBatchIssuerRepository;
    private final NamedGoodsFinder named;
    private final EventPublisher eventPublisher;
    private final QualityNoticeRepository qualityNoticeRepository;

    @Inject
    QualityNoticeService(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            CodeBatchIssuerRepository codeBatchIssuerRepository,
            NamedGoodsFinder named,
            EventPublisher eventPublisher,
            QualityNoticeRepository qualityNoticeRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.codeBatchIssuerRepository = codeBatchIssuerRepository;
        this.named = named;
        this.eventPublisher = eventPublisher;
        this.qualityNoticeRepository = qualityNoticeRepository;
    }

    /**
     * Creates a notice about an item (code, link or name), items (7F3KQ/0-99), a batch of codes, or a lot by its label or by the number in its
     * records.
     */
    public Outcome give(String of, DefectAndRemedyText finding) {
        String about = of.trim();
        if (about.isEmpty() || about.length() > ABOUT_CHARACTERS_MAX) {
            return new NotGiven("quality.unknown", "");
        }
        SignedInUser who = unitOfWork.user();
        List<Party> customers = who.has(Role.SUPPLIER) ? customers(who.organisation()) : List.of();
        boolean isBrand = who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER);
        if (who.has(Role.SUPPLIER) && !isBrand && customers.isEmpty()) {
            return new NotGiven("quality.unknown", "");
        }
        Outcome outcome = give(about, finding, customers);
        return isBrand && !customers.isEmpty() && outcome instanceof NotGiven
                ? give(about, finding, List.of())
                : outcome;
    }

    /** @param customers none for a notice about the organisation's own goods */
    private Outcome give(String about, DefectAndRemedyText finding, List<Party> customers) {
        SignedInUser who = unitOfWork.user();
        Set<PartyId> makers = customers.stream().map(Party::id).collect(Collectors.toSet());
        NamedGoodsFinder.Search search = named.find(who.organisation(), about, makers);
        if (!(search instanceof NamedGoodsFinder.Found found)) {
            return new NotGiven(
                    search instanceof NamedGoodsFinder.Several ? "quality.several-lots" : "quality.unknown", "");
        }
        if (found.goods().items().size() > QualityNoticeGoods.STRETCHES_MAX) {
            return new NotGiven("quality.too-many", String.valueOf(QualityNoticeGoods.STRETCHES_MAX));
        }
        Map<OrganisationId, List<ItemNumberRange>> shares =
                customers.isEmpty() ? Map.of() : shares(found.goods(), customers);
        if (!customers.isEmpty() && shares.isEmpty()) {
            return new NotGiven("quality.unknown", "");
        }
        String title = named.title(who.organisation(), about, found.goods());
        String id = databases.inTransaction(who.organisation(), () -> {
            QualityNotice notice = new QualityNotice(
                    unitOfWork.newId(), title, found.goods().lot(), finding, who.displayName(), unitOfWork.now());
            return customers.isEmpty() ? keepOwn(notice, found.goods()) : keepGiven(notice.given(), shares, customers);
        });

        return new Given(id, found.goods().count());
    }

    private String keepOwn(QualityNotice notice, QualityNoticeGoods goods) {
        qualityNoticeRepository.insert(notice);
        qualityNoticeRepository.keep(notice, "", goods.items(), 0);
        eventPublisher.publish(new QualityNoticeChangedEvent(
                unitOfWork.newId(), notice.id(), notice.about(), QualityNoticeChangedEvent.Change.WRITTEN));
        return notice.id();
    }

    /** Stores each manufacturer's goods separately, so that no manufacturer learns about the goods of another one. */
    private String keepGiven(
            QualityNotice notice, Map<OrganisationId, List<ItemNumberRange>> shares, List<Party> customers) {
        qualityNoticeRepository.insert(notice);
        int place = 0;
        for (Map.Entry<OrganisationId, List<ItemNumberRange>> share : shares.entrySet()) {
            PartyId party = customers.stream()
                    .filter(one -> one.tenant().equals(share.getKey()))
                    .findFirst()
                    .orElseThrow()
                    .id();
            NoticeDelivery one = new NoticeDelivery(unitOfWork.newId(), notice.id(), share.getKey(), party);
            qualityNoticeRepository.insert(one);
            eventPublisher.publish(new QualityNoticeSentEvent(
                    one.id(), notice.id(), one.tenant().value()));
            qualityNoticeRepository.keep(notice, one.id(), share.getValue(), place);
            place += share.getValue().size();
        }
        return notice.id();
    }

    /** The goods by the manufacturer that issued their codes, for manufacturers of this supplier only. */
    private Map<OrganisationId, List<ItemNumberRange>> shares(QualityNoticeGoods goods, List<Party> customers) {
        Set<OrganisationId> tenants = customers.stream().map(Party::tenant).collect(Collectors.toSet());
        Map<OrganisationId, List<ItemNumberRange>> shares = new LinkedHashMap<>();
        for (ItemNumberRange some : goods.items()) {
            codeBatchIssuerRepository
                    .owner(some.ref())
                    .filter(tenants::contains)
                    .ifPresent(tenant -> shares.computeIfAbsent(tenant, t -> new ArrayList<>())
                            .add(some));
        }
        return shares;
    }

    private List<Party> customers(OrganisationId self) {
        return organisationDirectory.parties(self, PartyScope.ACTIVE_OR_FORMER).stream()
                .filter(party -> !party.tenant().equals(party.organisation()))
                .toList();
    }
}
