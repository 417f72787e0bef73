package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.media.MediaFileCopier;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.PersonDirectory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Done;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.NotDone;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Outcome;
import com.jitrace.app.supply.quality.QualityNoticeHandlingService.Unknown;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Follows an open notice up: its customer, owner and due date, its files, and what was found and done. A closed notice does not change. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ComplaintService {
    public static final int FILES_MAX = 30;
    private static final int DUE_YEARS_MAX = 10;

    private final UnitOfWork unitOfWork;
    private final AccountService accountService;
    private final MediaFileCopier mediaFileCopier;
    private final EventPublisher eventPublisher;
    private final QualityNoticeRepository qualityNoticeRepository;
    private final ComplaintRepository complaintRepository;

    @Inject
    ComplaintService(
            UnitOfWork unitOfWork,
            AccountService accountService,
            MediaFileCopier mediaFileCopier,
            EventPublisher eventPublisher,
            QualityNoticeRepository qualityNoticeRepository,
            ComplaintRepository complaintRepository) {
        this.unitOfWork = unitOfWork;
        this.accountService = accountService;
        this.mediaFileCopier = mediaFileCopier;
        this.eventPublisher = eventPublisher;
        this.qualityNoticeRepository = qualityNoticeRepository;
        this.complaintRepository = complaintRepository;
    }

    /** Empty unless this organisation handles such a notice. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR, Role.SUPPLIER})
    public Optional<Complaint> read(String id) {
        SignedInUser who = unitOfWork.user();
        if (Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR).noneMatch(who::has)) {
            return Optional.empty();
        }
        return unitOfWork.readOnly(() -> qualityNoticeRepository
                .find(id)
                .filter(notice -> notice.state() != QualityNotice.State.GIVEN)
                .map(notice -> complaintRepository.find(id)));
    }

    /** By the ids of those of these notices that have one. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Map<String, ComplaintAssignment> listAssignments(List<String> notices) {
        return unitOfWork.readOnly(() -> complaintRepository.assignments(notices));
    }

    /** Those that the signed-in person owns or that have no owner; for an administrator, all. */
    public List<OverdueComplaint> listOverdue(LocalDate today) {
        SignedInUser who = unitOfWork.user();
        return unitOfWork.readOnly(() -> complaintRepository.overdue(today)).stream()
                .filter(one -> who.has(Role.BRAND_ADMIN)
                        || one.ownerId().isEmpty()
                        || one.ownerId().equals(who.accountId()))
                .toList();
    }

    /** The people who can own a notice, by name. */
    public List<PersonDirectory.Person> listOwners() {
        PersonDirectory people = accountService.people(unitOfWork.user().organisation());
        return PartnerDirectory.sorted(
                Stream.concat(people.having(Role.BRAND_ADMIN).stream(), people.having(Role.BRAND_USER).stream())
                        .filter(person -> !person.disabled())
                        .distinct()
                        .toList(),
                PersonDirectory.Person::name);
    }

    /** @param owner the id or sign-in name of one of {@link #listOwners}, or of the present owner; "" for none */
    public Outcome assign(String id, String customer, String owner, String team, Optional<LocalDate> due) {
        Optional<PersonDirectory.Person> person = listOwners().stream()
                .filter(one -> one.accountId().equals(owner) || one.login().equalsIgnoreCase(owner))
                .findFirst();
        return change(id, notice -> {
            ComplaintAssignment before = complaintRepository.find(id).assignment();
            boolean keepsOwner = owner.equals(before.ownerId());
            if (customer.length() > ComplaintAssignment.CUSTOMER_CHARACTERS_MAX
                    || team.length() > ComplaintAssignment.TEAM_CHARACTERS_MAX) {
                return Optional.of("quality.assign.length");
            } else if (!owner.isEmpty() && person.isEmpty() && !keepsOwner) {
                return Optional.of("quality.assign.owner");
            } else if (!due.equals(before.due())
                    && !due.map(day -> isPlausible(day, notice)).orElse(true)) {
                return Optional.of("quality.assign.day");
            }
            String ownerId = person.map(PersonDirectory.Person::accountId).orElse(owner);
            String ownerName = person.map(PersonDirectory.Person::name).orElse(keepsOwner ? before.ownerName() : "");
            complaintRepository.store(
                    id, new ComplaintAssignment(customer.strip(), ownerId, ownerName, team.strip(), due));
            if (!List.of("", before.ownerId(), unitOfWork.user().accountId()).contains(ownerId)) {
                eventPublisher.publish(new ComplaintAssignedEvent(unitOfWork.newId(), id, notice.about(), ownerId));
            }
            return Optional.empty();
        });
    }

    /** A complaint can be entered after its due date, so only a mistyped year is refused. */
    private static boolean isPlausible(LocalDate due, QualityNotice notice) {
        LocalDate entered = LocalDate.ofInstant(Instant.ofEpochMilli(notice.enteredAt()), ZoneOffset.UTC);
        return due.isAfter(entered.minusYears(1)) && due.isBefore(entered.plusYears(DUE_YEARS_MAX));
    }

    public Outcome describe(String id, CorrectiveMeasures measures) {
        return change(id, notice -> {
            if (measures.isTooLong()) {
                return Optional.of("quality.answer.MEASURES");
            }
            complaintRepository.store(id, measures);
            return Optional.empty();
        });
    }

    public Outcome attach(String id, QualityNoticeFile.Upload file, boolean forSuppliers) {
        SignedInUser who = unitOfWork.user();
        Optional<String> lacking =
                mediaFileCopier.handOver(who.organisation(), who.organisation(), List.of(file.hash()));
        return change(id, notice -> {
            if (lacking.isPresent()) {
                return lacking;
            } else if (complaintRepository.find(id).ownFiles().stream()
                            .filter(other -> !other.hash().equals(file.hash()))
                            .count()
                    >= FILES_MAX) {
                return Optional.of("quality.file.too-many");
            }
            complaintRepository.add(new QualityNoticeFile(
                    id, "", file.hash(), file.name(), forSuppliers, who.displayName(), unitOfWork.now()));
            return Optional.empty();
        });
    }

    /** The file of a supplier's answer stays. */
    public Outcome detach(String id, String hash) {
        return change(
                id,
                notice -> complaintRepository.removeOwnFile(id, hash)
                        ? Optional.empty()
                        : Optional.of("quality.file.gone"));
    }

    /** @param change returns the key of its refusal, if it has one */
    private Outcome change(String id, Function<QualityNotice, Optional<String>> change) {
        return unitOfWork.inTransaction(() -> qualityNoticeRepository
                .handled(id)
                .map(notice -> (notice.isOpen() ? change.apply(notice) : Optional.of("quality.closed-already"))
                        .<Outcome>map(NotDone::new)
                        .orElseGet(() -> new Done(notice.state(), List.of())))
                .orElseGet(Unknown::new));
    }
}
