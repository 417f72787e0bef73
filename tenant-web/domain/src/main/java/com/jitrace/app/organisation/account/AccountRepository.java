package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code account_reset} and {@code account} in the open database. */
@Dependent
class AccountRepository {

    private final Session session;

    @Inject
    AccountRepository(Session session) {
        this.session = session;
    }

    Optional<Account> findByLogin(String login) {
        return session.createQuery("from Account a where a.login = :login", Account.class)
                .setParameter("login", login)
                .uniqueResultOptional();
    }

    PasswordResetService.PendingLink describe(SecretLink link) {
        Account account = session.find(Account.class, link.subject());
        return new PasswordResetService.PendingLink(
                account.organisationId(),
                session.find(Organisation.class, account.organisationId()).name(),
                account.login(),
                session.find(Account.class, link.accountId()).displayName());
    }

    /** Enabled administrators, of one organisation or of all except the operators' own. */
    List<Account> leaders(Optional<OrganisationId> organisation) {
        return session
                .createQuery(
                        "select a from Account a join Organisation o on o.id = a.organisationId where a.disabledAt = 0"
                                + " and o.kind <> :operators and o.id like :organisation",
                        Account.class)
                .setParameter("operators", Organisation.Kind.OPERATOR)
                .setParameter(
                        "organisation", organisation.map(OrganisationId::value).orElse("%"))
                .list()
                .stream()
                .filter(Account::leads)
                .toList();
    }

    /** The name of the person who made it; "" for the installation. */
    String maker(Invitation invitation) {
        return Optional.ofNullable(session.find(Account.class, invitation.createdBy()))
                .map(Account::displayName)
                .orElse("");
    }

    /** The maker, with the name of the maker's organisation if that is another one. */
    String inviter(Invitation invitation) {
        return maker(invitation)
                + Optional.ofNullable(session.find(Account.class, invitation.createdBy()))
                        .map(Account::organisationId)
                        .filter(id -> !id.equals(invitation.organisation().value()))
                        .map(id -> ", " + session.find(Organisation.class, id).name())
                        .orElse("");
    }

    /** Each reset has its own row, so that a second one does not hide the first. */
    void noteReset(Account account, String helper, long now) {
        Sql.of(
                        "INSERT INTO account_reset (account_id, sponsor_id, sponsored_at) VALUES (?, ?, ?)",
                        account.id(),
                        helper,
                        now)
                .execute(session);
    }

    List<Account> ofOrganisation(OrganisationId organisation) {
        return session.createQuery("from Account a where a.organisationId = :own order by a.login", Account.class)
                .setParameter("own", organisation.value())
                .list();
    }

    void insert(Account account) {
        session.persist(account);
    }

    Optional<Account> find(String id) {
        return Optional.ofNullable(session.find(Account.class, id));
    }

    List<String> federatedThrough(String accountId) {
        return Sql.of(
                        "SELECT a.id FROM identity_provider p JOIN account a ON a.organisation_id = p.organisation_id WHERE p.set_by = ? AND a.subject_hash IS NOT NULL",
                        accountId)
                .texts(session);
    }

    Optional<Account> lock(String id) {
        return RowLocks.lock(session, Account.class, id);
    }

    Optional<Account> findBySubject(String hash) {
        return session.createQuery("from Account a where a.subjectHash = :hash", Account.class)
                .setParameter("hash", hash)
                .uniqueResultOptional();
    }

    /** The invitations and resets by which members of an organisation have let each other in. */
    List<SamePersonAccountFinder.Sponsorship> sponsorshipsSince(String organisationId, long since) {
        Sql team = Sql.of("SELECT t.id FROM account t WHERE t.organisation_id = ?", organisationId);
        Sql recent = Sql.of("sponsored_at > ? AND sponsor_id IN (?)", since, team);
        return Sql.of(
                        "SELECT id AS account, sponsor_id AS sponsor, FALSE AS by_reset FROM account WHERE organisation_id = ? AND ?"
                                + " UNION SELECT account_id, sponsor_id, TRUE FROM account_reset WHERE account_id IN (?) AND ?",
                        organisationId,
                        recent,
                        team,
                        recent)
                .list(session, SamePersonAccountFinder.Sponsorship.class);
    }

    /** Deletes its factors, sessions, mailbox and the grants of its identity provider. */
    void deletePersonalRows(String accountId) {
        for (String table : List.of("factor", "kept_session", "mailbox", "provider_grant")) {
            Sql.of("DELETE FROM " + table + " WHERE account_id = ?", accountId).execute(session);
        }
    }
}
