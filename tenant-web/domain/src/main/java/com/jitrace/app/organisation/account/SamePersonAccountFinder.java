package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds accounts that may be one person, because one of them lately made a link with which a password of the other was chosen. */
@ApplicationScoped
public class SamePersonAccountFinder {
    static final Duration COUNTED_FOR = Duration.ofDays(7);

    record Sponsorship(String account, String sponsor, boolean byReset) {}

    /** The recent sponsorships within one organisation. */
    private record Ties(List<Sponsorship> all) {
        Set<String> withSponsors(String account) {
            Set<String> line = new HashSet<>();
            List<String> next = List.of(account);
            while (line.addAll(next)) {
                next = all.stream()
                        .filter(one -> line.contains(one.account()))
                        .map(Sponsorship::sponsor)
                        .toList();
            }
            return line;
        }

        boolean connect(String one, String other) {
            return !Collections.disjoint(withSponsors(one), withSponsors(other));
        }

        /** The reset of a common sponsor does not count, unless accounts have sponsored each other in a circle. */
        boolean connectByReset(String one, String other) {
            Set<String> ofOne = withSponsors(one);
            Set<String> ofOther = withSponsors(other);
            return all.stream()
                    .filter(Sponsorship::byReset)
                    .anyMatch(reset -> ofOne.contains(reset.account()) != ofOther.contains(reset.account())
                            || (ofOne.contains(reset.account())
                                    && withSponsors(reset.sponsor()).contains(reset.account())));
        }
    }

    private final Databases databases;
    private final Clock clock;
    private final AccountRepository accountRepository;

    @Inject
    SamePersonAccountFinder(Databases databases, Clock clock, AccountRepository accountRepository) {
        this.databases = databases;
        this.clock = clock;
        this.accountRepository = accountRepository;
    }

    /**
     * Whether decider and asker may be one person. Accounts that are connected only by invitations pass while the organisation has nobody else with one of
     * these roles, because a new brand could approve nothing otherwise.
     */
    public boolean anotherMustDecide(SignedInUser decider, String askerId, Set<Role> deciders) {
        return databases.inControlTransaction(() -> {
            Ties ties = ties(decider);
            return ties.connect(askerId, decider.accountId())
                    && (ties.connectByReset(askerId, decider.accountId())
                            || hasIndependent(
                                    decider,
                                    ties,
                                    askerId,
                                    account ->
                                            !account.disabled() && !Collections.disjoint(account.roles(), deciders)));
        });
    }

    /** One who was just disabled or demoted still counts, or an administrator could remove the others first. */
    public boolean isOnlyAdministrator(SignedInUser who) {
        return databases.inControlTransaction(() -> accountRepository.ofOrganisation(who.organisation()).stream()
                .filter(account -> account.holdsOffice() || account.wasDemotedAfter(since()))
                .map(Account::id)
                .toList()
                .equals(List.of(who.accountId())));
    }

    boolean mayBeOnePerson(SignedInUser who, String otherId) {
        return ties(who).connect(who.accountId(), otherId);
    }

    /** One who was just disabled or demoted still counts, or an operator could remove the others first. */
    boolean hasSecondOperator(SignedInUser operator) {
        return hasIndependent(
                operator,
                ties(operator),
                operator.accountId(),
                account -> account.holdsOffice() || account.wasDemotedAfter(since()));
    }

    private boolean hasIndependent(SignedInUser member, Ties ties, String askerId, Predicate<Account> eligible) {
        return accountRepository.ofOrganisation(member.organisation()).stream()
                .filter(eligible)
                .anyMatch(account -> !ties.connect(askerId, account.id()));
    }

    private Ties ties(SignedInUser member) {
        return new Ties(accountRepository.sponsorshipsSince(member.organisationId(), since()));
    }

    private long since() {
        return clock.millis() - COUNTED_FOR.toMillis();
    }
}
