package com.jitrace.app.consumer.service;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Lets a brand and its workshops write the service book of an item whose code they have. The book is in the brand's database. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ServiceBookService {
    static final int WORDS_CHARACTERS_MAX = 500;
    static final int ENTRIES_MAX = 200;

    /** An item on which the signed-in organisation may work, as this party. */
    public record OpenBook(OwnableItem item, PartyId party) {
        public boolean mayWithdraw(ItemServiceBookEntry entry) {
            return !entry.withdrawn() && (party.equals(entry.party()) || party.equals(item.brandParty()));
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OwnableItemFinder ownableItemFinder;
    private final OrganisationDirectory organisationDirectory;
    private final EventPublisher eventPublisher;
    private final PartnershipService partnershipService;
    private final CodeLookup codeLookup;
    private final ServiceEntryRepository serviceEntryRepository;
    private final WorkshopRepository workshopRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    ServiceBookService(
            UnitOfWork unitOfWork,
            Databases databases,
            OwnableItemFinder ownableItemFinder,
            OrganisationDirectory organisationDirectory,
            EventPublisher eventPublisher,
            PartnershipService partnershipService,
            CodeLookup codeLookup,
            ServiceEntryRepository serviceEntryRepository,
            WorkshopRepository workshopRepository,
            PartnershipRepository partnershipRepository) {
        this.partnershipService = partnershipService;
        this.codeLookup = codeLookup;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.ownableItemFinder = ownableItemFinder;
        this.organisationDirectory = organisationDirectory;
        this.eventPublisher = eventPublisher;
        this.serviceEntryRepository = serviceEntryRepository;
        this.workshopRepository = workshopRepository;
        this.partnershipRepository = partnershipRepository;
    }

    /** Empty for an unknown code and for a missing right alike. */
    public Optional<OpenBook> open(String scanned) {
        return codeLookup
                .read(unitOfWork.user().organisation(), scanned)
                .flatMap(code -> ownableItemFinder.find(code.value()))
                .flatMap(item -> partnershipService
                        .lasting(unitOfWork.user().organisation(), item.issued().brand())
                        .map(party -> new OpenBook(item, party.id())))
                .filter(book -> book.party().equals(book.item().brandParty())
                        || (isWorkshop(book) && showsPossession(book, scanned)));
    }

    /** A guessable serial counts only for the item's seller. Other workshops need the code from the buyer's receipt. */
    private boolean showsPossession(OpenBook book, String scanned) {
        IssuedItem item = book.item().issued();
        return !codeLookup.isGuessable(item.ref())
                || ScannedLabelText.code(scanned).equals(Optional.of(item.code()))
                || book.item()
                        .recordedSale()
                        .filter(sale -> sale.author().equals(book.party()))
                        .isPresent();
    }

    private boolean isWorkshop(OpenBook book) {
        IssuedItem item = book.item().issued();

        return !organisationDirectory.hasEnded(item.brand())
                && databases.readOnly(
                        item.brand(),
                        () -> workshopRepository.isWorkshopFor(book.party(), item.productId(), unitOfWork.now()));
    }

    /** As the brand lists it, because the organisation of a listed partner has a suffix in its name. */
    String workshopName(OrganisationId brand, PartyId party) {
        return databases
                .readOnly(brand, () -> partnershipRepository.name(party))
                .orElse(unitOfWork.user().organisationName());
    }

    /** The same entry again changes nothing. */
    public Optional<AfterSalesRefusal> write(
            String scanned, ItemServiceBookEntry.ServiceKind kind, LocalDate day, String words) {
        Optional<OpenBook> book = open(scanned);
        if (book.isEmpty()) {
            return Optional.of(AfterSalesRefusal.NOT_A_WORKSHOP);
        }
        OwnableItem item = book.get().item();
        ItemServiceBookEntry entry = new ItemServiceBookEntry(
                unitOfWork.newId(),
                kind,
                day,
                words.strip(),
                book.get().party(),
                workshopName(item.issued().brand(), book.get().party()),
                false);
        return fault(item, entry).or(() -> databases.inTransaction(item.issued().brand(), () -> add(item, entry)));
    }

    /** Days may be one off, because the workshop's time zone is not that of the shop or of UTC. */
    static Optional<AfterSalesRefusal> fault(OwnableItem item, ItemServiceBookEntry entry) {
        Optional<LocalDate> sold = item.verdict().sale().map(sale -> LocalDate.parse(sale.day()));
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(item.now()), ZoneOffset.UTC);
        if (item.isStolen()) {
            return Optional.of(AfterSalesRefusal.STOLEN);
        } else if (sold.isEmpty() && !isRecalledAtPartner(item)) {
            return Optional.of(AfterSalesRefusal.NOT_SOLD);
        } else if (sold.filter(day -> entry.day().isBefore(day.minusDays(1))).isPresent()
                || entry.day().isAfter(today.plusDays(1))) {
            return Optional.of(AfterSalesRefusal.DAY);
        }
        return entry.words().isEmpty() || entry.words().length() > WORDS_CHARACTERS_MAX
                ? Optional.of(AfterSalesRefusal.WORDS)
                : Optional.empty();
    }

    /** The chain takes no sale of a recalled item, so its workshop cannot report one first. */
    private static boolean isRecalledAtPartner(OwnableItem item) {
        return item.verdict().recall().isPresent() && item.checked().way().withPartner();
    }

    private Optional<AfterSalesRefusal> add(OwnableItem item, ItemServiceBookEntry entry) {
        List<Boolean> same = serviceEntryRepository.lockAndCompare(entry, item.id());
        if (same.contains(true)) {
            return Optional.empty();
        } else if (same.size() >= ENTRIES_MAX) {
            return Optional.of(AfterSalesRefusal.BOOK_FULL);
        }
        insert(item, entry, 0);
        return Optional.empty();
    }

    /** @param submission that records a replaced part, or 0 */
    void insert(OwnableItem item, ItemServiceBookEntry entry, long submission) {
        serviceEntryRepository.insert(entry, item.id(), item.now(), submission);
        eventPublisher.publish(new ServiceBookEntryAddedEvent(
                entry.id(), item.id(), entry.party().value()));
    }

    /** Erases the entry's words. That there was an entry stays visible, so that a repair cannot be hidden from a buyer. */
    public Optional<AfterSalesRefusal> withdraw(String scanned, String id) {
        Optional<OpenBook> opened = open(scanned);
        if (opened.isEmpty()) {
            return Optional.of(AfterSalesRefusal.NOT_A_WORKSHOP);
        }
        OpenBook book = opened.get();
        return databases.inTransaction(book.item().issued().brand(), () -> {
            if (serviceEntryRepository.ofItem(book.item()).stream()
                    .noneMatch(entry -> entry.id().equals(id) && book.mayWithdraw(entry))) {
                return Optional.of(AfterSalesRefusal.ENTRY);
            }
            serviceEntryRepository.withdraw(id);
            return Optional.empty();
        });
    }
}
