package com.jitrace.app.organisation.account;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The account of a person or an API client, as a row of the control database. */
@Entity
@Table(name = "account")
public class Account {
    @Id
    private String id;

    private String organisationId;
    private String login;
    private String displayName;
    private String passwordHash;
    private String roles;

    @SuppressWarnings("UnusedVariable") // read by SQL
    private String sponsorId = "";

    @SuppressWarnings("UnusedVariable") // read by SQL
    private long sponsoredAt;

    private @Nullable String subjectHash;
    private long createdAt;
    private int administrator;
    private long disabledAt;
    private int version;
    private long demotedAt;

    @SuppressWarnings("UnusedVariable") // read by SQL
    private int generation;

    @SuppressWarnings("NullAway.Init")
    protected Account() {}

    Account(String id, String organisationId, String login, String displayName, String passwordHash, Set<Role> roles) {
        this.id = id;
        this.organisationId = organisationId;
        this.login = login;
        this.displayName = displayName;
        this.passwordHash = passwordHash;
        this.roles = written(roles);
        this.version = 1;
    }

    static String written(Set<Role> roles) {
        return roles.stream().map(Role::name).sorted().collect(Collectors.joining(" "));
    }

    Account createdAt(long time) {
        createdAt = time;
        return this;
    }

    String id() {
        return id;
    }

    String passwordHash() {
        return passwordHash;
    }

    String organisationId() {
        return organisationId;
    }

    /** The account was opened with a link that this other account made, and could have used itself. */
    void sponsoredBy(String accountId, long at) {
        sponsorId = accountId;
        sponsoredAt = at;
    }

    /** Ends the lasting access that it has given: providers, webhooks, routes, passport grants and links. */
    void endGrants() {
        generation++;
    }

    void demote(long at) {
        demotedAt = at;
    }

    boolean wasDemotedAfter(long time) {
        return demotedAt > time;
    }

    boolean holdsOffice() {
        return !disabled() && (leads() || roles().contains(Role.OPERATOR) || roles().contains(Role.BRAND_ADMIN));
    }

    Account asAdministrator(boolean leads) {
        administrator = leads ? 1 : 0;
        return this;
    }

    String login() {
        return login;
    }

    String displayName() {
        return displayName;
    }

    /** Whether it is an administrator's: it can invite users into its organisation and change their roles. */
    boolean leads() {
        return !federated() && (administrator == 1 || roles().contains(Role.BRAND_ADMIN));
    }

    /** Whether it signs in at the organisation's identity provider. It then gets nothing that would outlast its removal there. */
    boolean federated() {
        return subjectHash != null;
    }

    void federate(String hashOfSubject, String name) {
        subjectHash = hashOfSubject;
        displayName = name;
    }

    void endSessions() {
        version++;
    }

    boolean disabled() {
        return disabledAt > 0;
    }

    /** Increases whenever the account's permissions change. A session has the version with which it began. */
    int version() {
        return version;
    }

    Set<Role> roles() {
        return Arrays.stream(roles.split(" ")).map(Role::valueOf).collect(Collectors.toSet());
    }

    void takeRoles(Set<Role> newRoles) {
        if (roles().contains(Role.BRAND_ADMIN) || newRoles.contains(Role.AUDITOR)) {
            // in a brand the role alone makes an administrator, and an auditor changes nothing
            administrator = 0;
        }
        roles = written(newRoles);
        version++;
    }

    void disable(long at) {
        disabledAt = at;
        version++;
    }

    /** Disables it for good, erases its name, and frees its sign-in name for the person's next employer. */
    void close(long at) {
        disable(at);
        login = "#" + id;
        displayName = "–";
        passwordHash = "";
    }

    boolean closed() {
        return login.equals("#" + id);
    }

    void enable() {
        disabledAt = 0;
        version++;
    }

    void newPassword(String hash) {
        passwordHash = hash;
        version++;
    }

    SignedInUser signedIn(String organisationName) {
        return new SignedInUser(id, organisationId, displayName, organisationName, roles());
    }
}
