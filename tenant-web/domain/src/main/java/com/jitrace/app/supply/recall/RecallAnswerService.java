package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Lets holders answer a recall, and the brand follow the answers. They are kept in the brand's database; a holder sees only its own share. */
@ApplicationScoped
public class RecallAnswerService {
    /**
     * A recall of goods that the signed-in organisation has, or had when it answered.
     *
     * @param party its own party for that brand
     * @param subject "" for a supplier, because a recall can name the items that its parts went into
     */
    public record HolderQuestion(
            PartyId party,
            long recall,
            String brand,
            String subject,
            Optional<RecallNotice> notice,
            long items,
            Optional<RecallProgress.Reply> reply) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final ActiveRecallReader activeRecallReader;
    private final CurrentUser user;
    private final Clock clock;
    private final RecallAnswerRepository recallAnswerRepository;

    @Inject
    RecallAnswerService(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            ActiveRecallReader activeRecallReader,
            CurrentUser user,
            Clock clock,
            RecallAnswerRepository recallAnswerRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.activeRecallReader = activeRecallReader;
        this.user = user;
        this.clock = clock;
        this.recallAnswerRepository = recallAnswerRepository;
    }

    /** A recall in force of the signed-in brand. */
    @Allowed(Role.BRAND_ADMIN)
    public Optional<RecallProgress> progress(long recall) {
        return databases
                .inTransaction(user.required().organisation(), () -> activeRecallReader.read(id -> id == recall))
                .stream()
                .findFirst();
    }

    @Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
    public List<HolderQuestion> questions() {
        return parties().flatMap(party -> questions(party, id -> true).stream()).toList();
    }

    /** Stores or changes the answer; false when this organisation is not asked about such a recall. */
    @Allowed({Role.DISTRIBUTOR, Role.SUPPLIER})
    public boolean answer(PartyId party, long recall, RecallProgress.Answer answer) {
        Optional<Party> own = parties().filter(one -> one.id().equals(party)).findFirst();
        List<HolderQuestion> asked =
                own.map(one -> questions(one, id -> id == recall)).orElse(List.of());
        return !asked.isEmpty()
                && databases.inTransaction(own.orElseThrow().tenant(), () -> {
                    recallAnswerRepository.store(
                            recall, party, answer, asked.getFirst().items(), clock.millis());
                    return true;
                });
    }

    private Stream<Party> parties() {
        return organisationDirectory.parties(user.required().organisation(), PartyScope.NOT_DECLINED).stream()
                .filter(party -> !party.tenant().equals(party.organisation()));
    }

    private List<HolderQuestion> questions(Party party, LongPredicate wanted) {
        String brand = organisationDirectory
                .find(party.tenant())
                .map(Organisation::name)
                .orElse("");
        List<PartyId> brandParties = organisationDirectory.ownParty(party.tenant()).map(Party::id).stream()
                .toList();
        List<HolderQuestion> all = new ArrayList<>();
        for (RecallProgress one : databases.inTransaction(party.tenant(), () -> activeRecallReader.read(wanted))) {
            Optional<RecallProgress.Reply> reply =
                    Optional.ofNullable(one.answers().get(party.id()));
            long items = one.effect()
                    .answeredFor(brandParties)
                    .getOrDefault(
                            party.id().value(),
                            reply.map(RecallProgress.Reply::items).orElse(0L));
            if (items > 0) {
                String subject = user.required().has(Role.DISTRIBUTOR) ? one.subject() : "";
                all.add(new HolderQuestion(party.id(), one.id(), brand, subject, one.notice(), items, reply));
            }
        }
        return all;
    }
}
